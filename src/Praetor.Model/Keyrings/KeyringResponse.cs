using Praetor.Foundation.Wire;

namespace Praetor.Model.Keyrings;

/// <summary>The result of a keyring operation in one gossip pool.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record KeyringResponse
{
    /// <summary>
    /// Whether this result describes the WAN gossip pool, which contains the servers of all datacenters.
    /// </summary>
    [FieldName("WAN")]
    public bool IsWan { get; init; }

    /// <summary>The datacenter of a LAN pool, or the datacenter whose server queried the WAN pool.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The network segment of the pool, which is empty in Praetor.</summary>
    public string Segment { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The messages that members returned, by node name.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Messages { get; init; }

    /// <summary>Maps each key to the number of members that have installed the key.</summary>
    public IReadOnlyDictionary<string, int>? Keys { get; init; }

    /// <summary>Maps each key to the number of members that encrypt with the key.</summary>
    public IReadOnlyDictionary<string, int>? PrimaryKeys { get; init; }

    /// <summary>The number of members in the gossip pool.</summary>
    public int NumNodes { get; init; }

    /// <summary>The error message, if the operation failed on any member.</summary>
    [JsonField(OmitEmpty = true)]
    public string Error { get; init; } = "";

    /// <summary>Returns the pool's name for the start of an error message.</summary>
    public string PoolName() => IsWan ? "WAN" : $"{Datacenter} (LAN)";
}
