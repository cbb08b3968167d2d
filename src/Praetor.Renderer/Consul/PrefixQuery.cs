using System.Text.Json;
using System.Text.Unicode;
using System.Threading.Channels;
using Praetor.Foundation.Text;
using Praetor.Renderer.Queries;
using Praetor.RestClient;
using Praetor.RestClient.ChangeStreams;

namespace Praetor.Renderer.Consul;

/// <summary>Lists a KV prefix, and then follows its change stream.</summary>
/// <remarks>
/// The first request is an ordinary read, and blocking queries take over whenever the stream cannot continue. Errors,
/// retries and <c>-once</c> therefore behave the same with Consul and with Praetor.
/// </remarks>
internal sealed class PrefixQuery(string name, string prefix, Func<JsonElement, object?> decode)
    : BlockingQuery(name, ServerKind.Consul, KeyFunctions.BuildPath(prefix), decode)
{
    // A Consul agent gets one additional request in this time.
    private static readonly TimeSpan FallbackTime = TimeSpan.FromMinutes(1);

    // A working stream usually sends its first copy within this time, and then needs no query beside it.
    private static readonly TimeSpan FirstCopyTime = TimeSpan.FromSeconds(1);

    private (ChannelReader<PrefixCopy> Copies, Task<string> Failure)? _stream;
    private long? _failedAt;
    private bool _hasStreamed;
    private bool _hasCopy;

    /// <remarks>The stream stays open between calls, until the token is cancelled.</remarks>
    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        if (_stream is null && index > 0 && CanStream(servers))
        {
            // Each copy is complete, so a slow reader skips to the newest copy.
            var newest = Channel.CreateBounded<PrefixCopy>(
                new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
            );
            _stream = (newest.Reader, FollowAsync(servers, index, newest.Writer, cancellationToken));
            _hasStreamed = false;
            _hasCopy = false;
        }

        if (_stream is not var (copies, failure))
        {
            return await base.ReadAsync(servers, index, cancellationToken);
        }

        if (!_hasCopy && await QueryUntilFirstCopyAsync(servers, index, copies, cancellationToken) is { } reading)
        {
            return reading;
        }

        // The stream's task completes the channel when it is cancelled.
        if (await copies.WaitToReadAsync(CancellationToken.None) && copies.TryRead(out var copy))
        {
            // A query may have overtaken the first copies.
            _hasCopy |= copy.Index >= index;
            return _hasCopy ? new Reading(copy.ToBody(), copy.Index) : new Reading(null, index);
        }

        _stream = null;
        _failedAt = servers.Time.GetTimestamp();

        // After a stream, the next read must not block, because the agent may be stale or belong to a new cluster.
        return new Reading(null, _hasStreamed ? 0 : index) { StreamFailure = await failure };
    }

    /// <summary>
    /// Runs a blocking query beside the stream, which a proxy may buffer. Returns null if the stream responds first.
    /// </summary>
    private async Task<Reading?> QueryUntilFirstCopyAsync(
        Servers servers,
        ulong index,
        ChannelReader<PrefixCopy> copies,
        CancellationToken cancellationToken
    )
    {
        using var decided = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var streamed = copies.WaitToReadAsync(decided.Token).AsTask();
        var queried = QueryAsync();
        var first = await Task.WhenAny(streamed, queried);
        decided.Cancel();
        await Task.WhenAll(streamed, queried).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return first == queried && !cancellationToken.IsCancellationRequested ? await queried : null;

        async Task<Reading> QueryAsync()
        {
            await Task.Delay(FirstCopyTime, servers.Time, decided.Token);
            return await base.ReadAsync(servers, index, decided.Token);
        }
    }

    /// <summary>The stream is always a stale read. It also takes the prefix literally, unlike a URL's path.</summary>
    private bool CanStream(Servers servers) =>
        servers.Blocking.StaleMax > TimeSpan.Zero
        && (_failedAt is not { } failedAt || servers.Time.GetElapsedTime(failedAt) >= FallbackTime)
        && !Path.Contains("//", StringComparison.Ordinal)
        && !prefix.Split('/').Contains(".")
        && Utf8.IsValid(GoString.ToBytes(prefix));

    /// <summary>Publishes each complete copy, and returns the reason why the stream cannot continue.</summary>
    /// <param name="indexMin">The index that the templates already have. A lagging server must reach it first.</param>
    private async Task<string> FollowAsync(
        Servers servers,
        ulong indexMin,
        ChannelWriter<PrefixCopy> copies,
        CancellationToken cancellationToken
    )
    {
        var reader = new ChangeStreamReader(
            servers.Consul.Transport,
            [
                ("prefix", prefix.StartsWith('/') ? prefix[1..] : prefix),
                .. Parameters.Where(static it => it is not (("recurse", _) or (_, ""))),
            ],
            servers.Time
        );
        var copy = PrefixCopy.Empty;
        var hasNews = false;
        try
        {
            await reader.FollowAsync(Apply, _ => reader.Failures == 1, cancellationToken);
            return "the stream has closed";
        }
        catch (Exception failure) when (failure is ApiException or InvalidOperationException or FormatException)
        {
            return failure.Message;
        }
        finally
        {
            copies.Complete();
        }

        void Apply(string type, JsonElement fields)
        {
            _hasStreamed = true;
            copy = copy.Apply(type, fields);
            if (FindReasonToList(type, fields, servers.Blocking.StaleMax, indexMin) is { } reason)
            {
                throw new InvalidOperationException(reason);
            }

            hasNews |= type is "synced" or "change";
            if (hasNews && copy.Index >= indexMin)
            {
                copies.TryWrite(copy);
                hasNews = false;
            }
        }
    }

    /// <summary>Only the list endpoint can read from the leader, and reports that ACLs have removed entries.</summary>
    private static string? FindReasonToList(string type, JsonElement fields, TimeSpan staleMax, ulong indexMin) =>
        type switch
        {
            "heartbeat" when fields.At("LastContact").GetDouble() > staleMax.TotalMilliseconds =>
                "the server is staler than max_stale",
            "heartbeat" when fields.At("Index").GetUInt64() < indexMin => "the server is behind an earlier response",
            "reset" when fields.At("Reason").Text() == "permissions" => "the token's permissions have changed",
            _ => null,
        };
}
