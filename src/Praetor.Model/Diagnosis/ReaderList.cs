using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>Asks one server who has read a key or a service there (<c>Praetor.Readers</c>).</summary>
[WireRecord]
public sealed partial record ReaderRequest : QueryOptions, IServerRequest
{
    /// <summary>Empty: the server that gets the request answers.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>False for the name of a service.</summary>
    public bool IsKey { get; init; }

    public ByteString Name { get; init; }
}

/// <summary>The answer of <c>/v1/praetor/readers</c>, and a server's part of it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ReaderList
{
    /// <summary>False if a read may be missing.</summary>
    public bool Complete { get; init; }

    /// <summary>Sorted by time, the latest first.</summary>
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

    /// <summary>The agent that the client has asked; empty if no member, or more than one, has the address.</summary>
    public string Node { get; init; } = "";

    /// <summary><see cref="Http"/>, <see cref="Dns"/>, or <see cref="Agent"/> for any client of another agent.</summary>
    public string Via { get; init; } = "";

    /// <summary>Of the HTTP client or the other agent; empty for a Unix socket and for DNS.</summary>
    public string Address { get; init; } = "";

    /// <summary>The start of the header <c>User-Agent</c>.</summary>
    public string Program { get; init; } = "";

    /// <summary>Whether the client has read all keys that begin with <see cref="Name"/>.</summary>
    public bool Recursive { get; init; }

    public ByteString Name { get; init; }

    public GoTime Time { get; init; } = GoTime.Zero;

    /// <summary>Whether it was a blocking query or is a subscription.</summary>
    public bool Blocking { get; init; }
}
