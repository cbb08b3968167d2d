using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.ExternalChecks;

/// <summary>The networks that the servers may probe, and the check definitions in the catalog.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ExternalCheckReport
{
    /// <summary>The networks that the servers may probe. The list is empty while the checks are off.</summary>
    public IReadOnlyList<string>? Networks { get; init; }

    /// <summary>The checks that have an HTTP or TCP definition, and that the token may read.</summary>
    public IReadOnlyList<DefinedCheck>? Checks { get; init; }

    /// <summary>Whether the catalog has further definitions that the token may not read.</summary>
    public bool Filtered { get; init; }
}

/// <summary>A check that has an HTTP or TCP definition in the catalog.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DefinedCheck
{
    /// <summary>The name of the check's node.</summary>
    public string Node { get; init; } = "";

    /// <summary>The ID of the check, which is unique on its node.</summary>
    public string CheckID { get; init; } = "";

    /// <summary>What the check probes, for example <c>GET https://db/health</c> or <c>TCP db:5432</c>.</summary>
    public string Target { get; init; } = "";

    /// <summary>Whether the node is an external node. The leader runs only the checks of external nodes.</summary>
    public bool External { get; init; }
}

[WireRecord]
public sealed partial record ExternalChecksReply : QueryMeta
{
    public ExternalCheckReport Report { get; init; } = ExternalCheckReport.Empty;
}

[WireRecord]
public sealed partial record ExternalChecksRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public ExternalCheckSetting Setting { get; init; } = ExternalCheckSetting.Empty;
}
