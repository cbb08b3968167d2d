using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>Reads one entry (<c>ConfigEntry.Get</c>) or all of a kind (<c>ConfigEntry.List</c>).</summary>
[WireRecord]
public sealed partial record ConfigEntryQuery : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    public string Kind { get; init; } = "";

    /// <summary>Empty for all entries of the kind.</summary>
    public string Name { get; init; } = "";
}

/// <summary>Reads the entries of several kinds (<c>ConfigEntry.ListAll</c>).</summary>
[WireRecord]
public sealed partial record ConfigEntryListAllRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The kinds that the caller supports.</summary>
    public IReadOnlyList<string>? Kinds { get; init; }
}

/// <summary>The reply of <c>ConfigEntry.Get</c>.</summary>
public sealed record ConfigEntryResponse : QueryMeta
{
    public ConfigEntryResponse() { }

    internal ConfigEntryResponse(QueryMeta meta)
        : base(meta) { }

    /// <summary>Null if it does not exist.</summary>
    public ConfigEntry? Entry { get; init; }
}

/// <summary>The reply of <c>ConfigEntry.List</c>.</summary>
public sealed record IndexedConfigEntries : QueryMeta
{
    public IndexedConfigEntries() { }

    internal IndexedConfigEntries(QueryMeta meta)
        : base(meta) { }

    /// <summary>The kind of all entries.</summary>
    public string Kind { get; init; } = "";

    public IReadOnlyList<ConfigEntry> Entries { get; init; } = [];
}

/// <summary>The reply of <c>ConfigEntry.ListAll</c>.</summary>
public sealed record IndexedGenericConfigEntries : QueryMeta
{
    public IndexedGenericConfigEntries() { }

    internal IndexedGenericConfigEntries(QueryMeta meta)
        : base(meta) { }

    public IReadOnlyList<ConfigEntry> Entries { get; init; } = [];
}

/// <summary>The query metadata of a reply, without its content.</summary>
[WireRecord]
internal sealed partial record PlainQueryMeta : QueryMeta
{
    public PlainQueryMeta(QueryMeta meta)
        : base(meta) { }
}
