using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Security.Cryptography;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Renderer.Consul;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Running;
using Praetor.RestClient;
using Praetor.RestClient.Locks;

namespace Praetor.Renderer.Sharing;

/// <summary>
/// Deduplicates the queries of one template text. It competes for the template's lock, and the holder writes its query
/// responses to the lock's KV entry. The other processes watch that entry.
/// </summary>
internal sealed class TemplateLock(string text, Servers servers, ILogger log)
{
    // The servers reject a shorter TTL, and a session without a TTL would keep the lock of a dead process.
    private static readonly TimeSpan TtlMin = TimeSpan.FromSeconds(10);

    // The servers reject a longer TTL.
    private static readonly TimeSpan TtlMax = TimeSpan.FromHours(24);
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(15));

    private readonly string _key = BuildKey(servers.Settings.Text("deduplicate.prefix"), text);

    // Only the latest responses matter.
    private readonly Channel<(string, byte[])[]> _responses = Channel.CreateBounded<(string, byte[])[]>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    /// <summary>
    /// The query whose value is the holder's <see cref="SharedResponses"/>; null while there are none.
    /// </summary>
    public Query CreateQuery() =>
        new BlockingQuery(
            $"dedup({_key})",
            ServerKind.Consul,
            KeyFunctions.BuildPath(_key),
            // Ignore an entry without a session, because no process keeps it up to date.
            static json =>
                json.Items()
                    .Select(static it =>
                        SharedResponses.Decode(it.At("Session").Text().Length > 0 ? KeyFunctions.DecodeValue(it) : [])
                    )
                    .FirstOrDefault()
        )
        {
            EmptyStatus = HttpStatusCode.NotFound,
            Blocking = (
                servers.Settings.Duration("deduplicate.max_stale"),
                servers.Settings.Duration("deduplicate.block_query_wait")
            ),
        };

    /// <summary>
    /// Queues the responses of a complete execution, without waiting. They are written only if this process holds the
    /// lock.
    /// </summary>
    public void Publish(IEnumerable<LiveQuery> used) =>
        _responses.Writer.TryWrite([
            .. used.SelectMany(static it =>
                it.Body is { } body ? [(it.Query.Name, body)] : Array.Empty<(string, byte[])>()
            ),
        ]);

    /// <summary>
    /// Acquires the lock whenever it is free, and notifies the render loop when it acquires or loses the lock.
    /// </summary>
    public async Task RunAsync(ChannelWriter<RenderEvent> inbox, CancellationToken stopping)
    {
        var ttl = servers.Settings.Duration("deduplicate.ttl");
        var settings = new LockSettings
        {
            SessionName = "Consul-Template de-duplication",
            SessionTtl = TimeSpan.FromTicks(Math.Clamp(ttl.Ticks, TtlMin.Ticks, TtlMax.Ticks)),
            LockDelay = TimeSpan.FromMilliseconds(1),
            MonitorRetries = 3,
        };
        for (var failures = 1; ; failures++)
        {
            try
            {
                await using var held = new ExclusiveLock(servers.Consul, _key, settings, servers.Time)
                {
                    FirstValue = SharedResponses.NotYet.ToArray(),
                    IsEphemeral = true,
                };
                await held.AcquireAsync(CancellationToken.None, stopping);
                failures = 1;
                _responses.Reader.TryRead(out _);
                await inbox.WriteAsync(new RenderEvent.LockChanged(this, IsHeld: true), stopping);
                await HoldAsync(held, stopping);
            }
            catch (Exception failure)
                when (failure is ApiException or OperationCanceledException && !stopping.IsCancellationRequested)
            {
                log.LogLockFailed(_key, failure.Message);
            }

            await inbox.WriteAsync(new RenderEvent.LockChanged(this, IsHeld: false), stopping);
            await Task.Delay(Retries.After(failures), servers.Time, stopping);
        }
    }

    [SuppressMessage(
        "Security",
        "CA5351",
        Justification = "The key is consul-template's, and the digest only names the template."
    )]
    private static string BuildKey(string prefix, string text) =>
        $"{prefix.Trim('/')}/{Convert.ToHexStringLower(MD5.HashData(GoString.ToBytes(text)))}/data".TrimStart('/');

    /// <summary>Returns when the lock is lost.</summary>
    private async Task HoldAsync(ExclusiveLock held, CancellationToken stopping)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        Task[] tasks = [held.WaitUntilLostAsync(over.Token), WriteResponsesAsync(held, over.Token)];
        var first = await Task.WhenAny(tasks);
        over.Cancel();
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    private async Task WriteResponsesAsync(ExclusiveLock held, CancellationToken cancellationToken)
    {
        var pace = new PublishPace();
        while (true)
        {
            var responses = await _responses.Reader.ReadAsync(cancellationToken);
            if (
                (pace.Takes(responses) ? await WriteAsync(held, responses, pace, cancellationToken) : TimeSpan.Zero)
                is not { } pause
            )
            {
                return;
            }

            await Task.Delay(pause, servers.Time, cancellationToken);
        }
    }

    /// <summary>Gives the pause before the next write; null if the lock is lost.</summary>
    private async Task<TimeSpan?> WriteAsync(
        ExclusiveLock held,
        (string, byte[])[] responses,
        PublishPace pace,
        CancellationToken cancellationToken
    )
    {
        var began = servers.Time.GetTimestamp();
        var value = SharedResponses.Encode(responses);
        var encoding = servers.Time.GetElapsedTime(began);
        try
        {
            return await held.WriteAsync(value, cancellationToken) ? pace.AfterWrite(encoding) : null;
        }
        catch (ApiException tooLarge) when (tooLarge.Status == HttpStatusCode.RequestEntityTooLarge)
        {
            // Publish an empty set, so that each process runs its own queries. With the old responses they would never
            // see a change.
            log.LogResponsesTooLarge(_key, value.Length);
            return pace.IsRejected || await held.WriteAsync(SharedResponses.Encode([]), cancellationToken)
                ? pace.AfterRejection()
                : null;
        }
    }
}
