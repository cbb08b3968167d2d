using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Rotation;

/// <summary>The methods that make old secrets useless. Consul's servers do not have them.</summary>
public static class RotationMethods
{
    internal static readonly MethodFamily Family = new();

    public static readonly RpcMethod<DropRootsRequest, DroppedRoots> DropOldRoots = Family.Add<
        DropRootsRequest,
        DroppedRoots
    >("Praetor.DropOldRoots", MethodTraits.Write);

    public static readonly RpcMethod<RevokeOlderRequest, OlderTokens> RevokeOlderTokens = Family.Add<
        RevokeOlderRequest,
        OlderTokens
    >("Praetor.RevokeOlderTokens", MethodTraits.Write);
}

[WireRecord]
public sealed partial record DropRootsRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public bool Force { get; init; }
}

/// <summary>The result of dropping the old root certificates of the service mesh.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record DroppedRoots
{
    /// <summary>The IDs of the root certificates that were removed.</summary>
    public IReadOnlyList<string>? RootIDs { get; init; }
}

[WireRecord]
public sealed partial record RevokeOlderRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public GoTime Before { get; init; }

    /// <summary>If false, the leader only lists the tokens.</summary>
    public bool Apply { get; init; }

    public bool Force { get; init; }
}

/// <summary>The ACL tokens that were created before a given time.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record OlderTokens
{
    /// <summary>The tokens, starting with those that are in use.</summary>
    public IReadOnlyList<OlderToken>? Tokens { get; init; }

    /// <summary>Whether this request has revoked the tokens, and has replaced the servers' own secret.</summary>
    public bool Applied { get; init; }
}

/// <summary>One token in <see cref="OlderTokens"/>.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record OlderToken
{
    /// <summary>The public ID of the token.</summary>
    public string AccessorID { get; init; } = "";

    /// <summary>The description of the token.</summary>
    public string Description { get; init; } = "";

    /// <summary>What still needs the token, such as <c>the node c1</c>. It is empty if the leader knows of no use.</summary>
    public string UsedBy { get; init; } = "";
}
