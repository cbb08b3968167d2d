using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Agent.Audit;

/// <summary>
/// Forwards one connection's RPC calls to a server. Writes the calls to the audit log, and writes denied calls to the
/// denial log.
/// </summary>
public sealed record AuditedCalls(
    IServerLink Server,
    ISnapshotLink Snapshots,
    TokenResolver Tokens,
    DenialLog Denials,
    AuditLog? Audit
) : IServerLink, ISnapshotLink
{
    /// <summary>The address of the client that made the call.</summary>
    public string Source { get; init; } = "";

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var started = Begin(method.Name, method.IsRead, (request as IServerRequest)?.Token ?? "");
        var call = Server.CallAsync(method, request, cancellationToken);
        return Tokens.IsEnabled || started is not null
            ? EndAsync(method.Name, started, call, static result => result.Error)
            : call;
    }

    public ValueTask<RpcResult<SavedSnapshot>> SaveAsync(SnapshotRequest request, CancellationToken cancellationToken)
    {
        const string Name = "Snapshot.Save";
        return EndAsync(
            Name,
            Begin(Name, isRead: true, request.Token),
            Snapshots.SaveAsync(request, cancellationToken),
            static result => result.Error
        );
    }

    public ValueTask<RpcError?> RestoreAsync(
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        const string Name = "Snapshot.Restore";
        return EndAsync(
            Name,
            Begin(Name, isRead: false, request.Token),
            Snapshots.RestoreAsync(request, archive, cancellationToken),
            static error => error
        );
    }

    private AuditEvent? Begin(string method, bool isRead, string secret)
    {
        if (Audit is null)
        {
            return null;
        }

        var started = new AuditEvent
        {
            Type = AuditEvent.Rpc,
            Id = Audit.NewId(),
            Caller = Tokens.ResolveServerSecret(secret) is { } ofServers
                ? Task.FromResult(RpcResult.Success(ofServers))
                : Tokens.ResolveAsync(secret, CancellationToken.None).AsTask(),
            Operation = isRead ? "read" : "write",
            Endpoint = method,
            RemoteAddress = Source,
        };
        Audit.Add(started);
        return started;
    }

    private async ValueTask<T> EndAsync<T>(
        string method,
        AuditEvent? started,
        ValueTask<T> call,
        Func<T, RpcError?> errorOf
    )
    {
        var status = "Aborted";
        try
        {
            var result = await call;
            status = errorOf(result)?.Kind.ToString() ?? "OK";
            if (errorOf(result) is { Kind: RpcErrorKind.PermissionDenied } denial)
            {
                Denials.Add(denial, Source, method);
            }

            return result;
        }
        finally
        {
            if (started is not null)
            {
                Audit?.Add(started with { Status = status });
            }
        }
    }
}
