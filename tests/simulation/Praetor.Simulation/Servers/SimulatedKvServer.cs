using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.TestKit.Histories;

namespace Praetor.Simulation.Servers;

/// <summary>The key/value store of a simulated server, as the agent beside it calls it.</summary>
/// <param name="world">The servers.</param>
/// <param name="target">What is called.</param>
/// <param name="random">How long the clients take.</param>
/// <param name="pauseMax">The longest pause before a call, in milliseconds.</param>
internal sealed class SimulatedKvServer(ServerWorld world, ICallTarget target, Random random, int pauseMax = 200)
    : IKvServer
{
    /// <summary>
    /// A node of its own for the sessions: those of a server's node end when the leader removes a failed server.
    /// </summary>
    public const string ClientsNode = "clients";

    public async Task<SeenKey?> ReadAsync(string key)
    {
        var request = new KeyRequest { Key = key, RequireConsistent = true };
        if (await CallAsync(KvMethods.Get, request) is not { } found)
        {
            return null;
        }

        return found.Entries is [var entry, ..]
            ? new SeenKey(
                Encoding.UTF8.GetString(entry.Value ?? []),
                entry.Session.Length == 0 ? null : entry.Session,
                entry.ModifyIndex
            )
            : new SeenKey(null, null, 0);
    }

    public Task<bool?> PutAsync(string key, string value) => ApplyAsync(KvOp.Set, Entry(key, value));

    public Task<bool?> DeleteAsync(string key) => ApplyAsync(KvOp.Delete, Entry(key, ""));

    public Task<bool?> CompareAndSetAsync(string key, ulong version, string value) =>
        ApplyAsync(KvOp.Cas, Entry(key, value) with { ModifyIndex = version });

    public Task<bool?> AcquireAsync(string key, string session, string value) =>
        ApplyAsync(KvOp.Lock, Entry(key, value) with { Session = session });

    public Task<bool?> ReleaseAsync(string key, string session, string value) =>
        ApplyAsync(KvOp.Unlock, Entry(key, value) with { Session = session });

    public Task<string?> CreateSessionAsync() => CreateSessionAsync(ttl: "");

    /// <param name="ttl">
    /// The time to live as Consul writes it; empty for a session that lives until it is destroyed.
    /// </param>
    /// <param name="lockDelay">For how long its keys cannot be locked after its end.</param>
    public async Task<string?> CreateSessionAsync(string ttl, TimeSpan lockDelay = default) =>
        await CallAsync(
            SessionMethods.Apply,
            new SessionRequest
            {
                Op = SessionOp.Create,
                Session = new Session
                {
                    Node = ClientsNode,
                    Ttl = ttl,
                    LockDelay = GoDuration.From(lockDelay),
                    NodeChecks = [],
                },
            }
        );

    /// <summary>Whether a renewal was confirmed.</summary>
    public async Task<bool> RenewSessionAsync(string session) =>
        await CallAsync(SessionMethods.Renew, new SessionSpecificRequest { SessionID = session })
            is { Sessions.Count: > 0 };

    public async Task<bool?> DestroySessionAsync(string session) =>
        await CallAsync(
            SessionMethods.Apply,
            new SessionRequest
            {
                Op = SessionOp.Destroy,
                Session = new Session { ID = session },
            }
        )
            is null
            ? null
            : true;

    private static DirEntry Entry(string key, string value) =>
        new() { Key = key, Value = Encoding.UTF8.GetBytes(value) };

    private async Task<bool?> ApplyAsync(string op, DirEntry entry) =>
        await TryAsync(KvMethods.Apply, new KvsRequest { Op = op, Entry = entry }) is { Error: null } result
            ? result.Value
            : null;

    private async Task<TReply?> CallAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
        where TReply : class => await TryAsync(method, request) is { Error: null } result ? result.Value : null;

    private async Task<RpcResult<TReply>?> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
    {
        await world.Pools.PassAsync(TimeSpan.FromMilliseconds(random.Next(1, pauseMax)));
        return await target.TryAsync(method, request);
    }
}
