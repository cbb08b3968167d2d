using Praetor.Acl.Authorizer;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Audit;

/// <summary>The start or the end of a request in the audit log. The creator must remove all secrets.</summary>
public sealed record AuditEvent : AuditEntry
{
    public const string Http = "HTTPEvent";
    public const string Rpc = "RPCEvent";

    /// <summary><see cref="Http"/> or <see cref="Rpc"/>.</summary>
    public required string Type { get; init; }

    /// <summary>The same in both events of a request.</summary>
    public required string Id { get; init; }

    /// <summary>Resolves the request's token. The log writer awaits this task, but the request does not.</summary>
    public required Task<RpcResult<Authorizer>> Caller { get; init; }

    /// <summary>The HTTP method; <c>read</c> or <c>write</c> for RPC.</summary>
    public required string Operation { get; init; }

    /// <summary>The path, or the name of the RPC method.</summary>
    public required string Endpoint { get; init; }

    public required string RemoteAddress { get; init; }

    public string UserAgent { get; init; } = "";

    public string Host { get; init; } = "";

    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; } = [];

    /// <summary>The HTTP status, or how the call ended; null at the start.</summary>
    public string? Status { get; init; }

    public string Stage => Status is null ? "OperationStart" : "OperationComplete";
}
