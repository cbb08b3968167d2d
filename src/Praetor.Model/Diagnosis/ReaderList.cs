using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>Asks one server which clients have read a key or a service from it (<c>Praetor.Readers</c>).</summary>
[WireRecord]
public sealed partial record ReaderRequest : QueryOptions, IServerRequest
{
    /// <summary>Left empty, so that the receiving server handles the request itself.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Whether the name is a KV key instead of a service name.</summary>
    public bool IsKey { get; init; }

    public ByteString Name { get; init; }
}

/// <summary>The response of <c>/v1/praetor/readers</c>, and a server's part of it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ReaderList
{
    /// <summary>The value is false if a read may be missing from the list.</summary>
    public bool Complete { get; init; }

    /// <summary>The last read of each client, starting with the most recent read.</summary>
    public IReadOnlyList<ReaderEntry>? Readers { get; init; }
}

/// <summary>The last read of one client.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ReaderEntry
{
    public const string Http = "http";
    public const string Dns = "dns";
    public const string Agent = "agent";

    /// <summary>
    /// The node name of the agent that received the read. The name is empty if the address does not identify exactly
    /// one member.
    /// </summary>
    public string Node { get; init; } = "";

    /// <summary>
    /// How the read arrived, which is <c>http</c>, <c>dns</c>, or <c>agent</c> for all clients of another agent.
    /// </summary>
    public string Via { get; init; } = "";

    /// <summary>
    /// The address of the HTTP client or of the other agent. The address is empty for a Unix socket and for DNS.
    /// </summary>
    public string Address { get; init; } = "";

    /// <summary>The start of the header <c>User-Agent</c>.</summary>
    public string Program { get; init; } = "";

    /// <summary>Whether the client read all keys that start with <c>Name</c>.</summary>
    public bool Recursive { get; init; }

    /// <summary>The key, prefix or service that the client read.</summary>
    public ByteString Name { get; init; }

    /// <summary>The time of the client's last read.</summary>
    public GoTime Time { get; init; } = GoTime.Zero;

    /// <summary>Whether the read was a blocking query or a subscription.</summary>
    public bool Blocking { get; init; }
}
