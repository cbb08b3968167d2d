using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>
/// Changes the configuration of autopilot (log entry 9). The reply is false if a check-and-set failed.
/// </summary>
[WireRecord]
public sealed partial record AutopilotSetConfigRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    public AutopilotConfig Config { get; init; } = AutopilotConfig.Empty;

    /// <summary>Whether to write only if the stored index equals the index in <see cref="Config"/>.</summary>
    [FieldName("CAS")]
    public bool CompareAndSet { get; init; }
}
