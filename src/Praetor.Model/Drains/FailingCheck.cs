using Praetor.Foundation.Wire;

namespace Praetor.Model.Drains;

/// <summary>A health check that is critical, or whose latest run has failed.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record FailingCheck
{
    /// <summary>The ID of the check. The ID is empty if the ACL token may not read the check.</summary>
    public string CheckID { get; init; } = "";

    /// <summary>The output of the check, if its status is critical and the ACL token may read it.</summary>
    public string Output { get; init; } = "";
}
