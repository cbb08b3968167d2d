using Praetor.Foundation.Bytes;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.RemoteExecution;
using Praetor.Model.Sessions;
using Praetor.RestClient;
using Praetor.RestClient.Events;
using Praetor.RestClient.Sessions;

namespace Praetor.Cli.Exec;

/// <summary>
/// The session of one <c>consul exec</c>, which locks the KV entries for the job and its results. The servers delete
/// those entries when the session is destroyed, or after its TTL if this process is killed.
/// </summary>
internal sealed class ExecSession : IAsyncDisposable
{
    // A third of the TTL: a blocking query of up to 5 s can delay a renewal.
    private static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    private readonly ApiClient _client;
    private readonly TimeProvider _time;
    private long _renewedAt;

    private ExecSession(ApiClient client, RemoteExecRequest request, TimeProvider time)
    {
        (_client, Request, _time) = (client, request, time);
        _renewedAt = time.GetTimestamp();
    }

    /// <summary>The payload of the event.</summary>
    public RemoteExecRequest Request { get; }

    private string DirectoryPath => $"{Request.Prefix}/{Request.Session}/";

    /// <exception cref="ApiException">The agent is unreachable, or rejects the request.</exception>
    public static async Task<ExecSession> CreateAsync(
        ApiClient client,
        string prefix,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var node = await ForeignNodeAsync(client, cancellationToken);
        var id = await client.Sessions.CreateAsync(
            new SessionDefinition
            {
                Name = "Remote Exec",
                Ttl = "15s",
                Behavior = SessionBehavior.Delete,
                Node = node,
            },
            cancellationToken
        );
        return new ExecSession(client, new RemoteExecRequest { Prefix = prefix, Session = id }, time);
    }

    /// <summary>Writes the job to the KV store. Returns false if the session no longer exists.</summary>
    public Task<bool> UploadAsync(RemoteExecJob job, CancellationToken cancellationToken) =>
        _client.Kv.AcquireAsync(
            new DirEntry
            {
                Key = ByteString.From(Request.JobKey),
                Value = GoJson.Encode(job, GoJson.Compact),
                Session = Request.Session,
            },
            cancellationToken
        );

    /// <summary>Fires the event that starts the job, and returns the event's ID.</summary>
    public Task<string> FireAsync(EventReach reach, CancellationToken cancellationToken) =>
        _client.Events.FireAsync(
            RemoteExecRequest.EventName,
            GoJson.Encode(Request, GoJson.Compact),
            reach,
            cancellationToken
        );

    /// <summary>
    /// Prints the nodes' reports until none arrives within the timeout. The timeout doubles while a node is still
    /// running the command.
    /// </summary>
    public async Task FollowAsync(
        ExecResults results,
        ReadOptions reading,
        TimeSpan silenceMax,
        CancellationToken cancellationToken
    )
    {
        var seen = new HashSet<string>(StringComparer.Ordinal) { Request.JobKey };
        var heardAt = _time.GetTimestamp();
        ulong index = 0;
        while (true)
        {
            var left = silenceMax * (results.IsRunning ? 2 : 1) - _time.GetElapsedTime(heardAt);
            if (left <= TimeSpan.Zero)
            {
                return;
            }

            await RenewAsync(cancellationToken);
            var options = reading with { WaitIndex = index, WaitTime = left < WaitMax ? left : WaitMax };
            var (keys, newIndex) = await _client.Kv.KeysAsync(
                ByteString.From(DirectoryPath),
                "",
                options,
                cancellationToken
            );
            index = newIndex;
            foreach (var key in keys.Where(seen.Add))
            {
                heardAt = _time.GetTimestamp();
                var (entry, _) = await _client.Kv.GetAsync(ByteString.From(key), reading, cancellationToken);
                results.Add(key[DirectoryPath.Length..], entry?.Value ?? []);
            }
        }
    }

    /// <summary>
    /// Destroys the session, even after a cancellation. The servers then delete its entries. Commands that are
    /// already running on the agents continue until they exit.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await _client.Sessions.DestroyAsync(Request.Session, CancellationToken.None);
            await _client.Kv.DeleteTreeAsync(ByteString.From(DirectoryPath), CancellationToken.None);
        }
        catch (ApiException)
        {
            // The session will expire after its TTL.
        }
    }

    private async Task RenewAsync(CancellationToken cancellationToken)
    {
        if (_time.GetElapsedTime(_renewedAt) >= RenewEvery)
        {
            _renewedAt = _time.GetTimestamp();
            await _client.Sessions.RenewAsync(Request.Session, cancellationToken);
        }
    }

    /// <summary>
    /// The node to which the session will belong. Empty, for the agent's own node, when the session is in the agent's
    /// datacenter; the name of a server when it is in another one.
    /// </summary>
    private static async Task<string> ForeignNodeAsync(ApiClient client, CancellationToken cancellationToken)
    {
        if (client.Datacenter.Length == 0)
        {
            return "";
        }

        var self = await client.Agent.SelfAsync(cancellationToken);
        if (self.Config.Datacenter == client.Datacenter)
        {
            return "";
        }

        var (servers, _) = await client.Health.ServiceAsync("consul", [], true, new ReadOptions(), cancellationToken);
        return servers is [{ Node: { } node }, ..]
            ? node.Name
            : throw new ApiException($"No healthy server in datacenter {client.Datacenter}");
    }
}
