using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Audit;

/// <summary>
/// A block <c>audit.filter</c> of the configuration, in Nomad's form: events that match all its keys are left out of
/// the audit log. A missing key matches everything, and a pattern that ends with <c>*</c> everything that begins like
/// it.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record AuditFilter
{
    /// <summary><c>HTTPEvent</c> or <c>RPCEvent</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Paths, or names of RPC methods.</summary>
    public IReadOnlyList<string>? Endpoints { get; init; }

    /// <summary>HTTP methods; <c>read</c> or <c>write</c> for RPC.</summary>
    public IReadOnlyList<string>? Operations { get; init; }

    /// <summary><c>OperationStart</c> or <c>OperationComplete</c>.</summary>
    public IReadOnlyList<string>? Stages { get; init; }

    /// <summary>Why the filter cannot be used; null if it can.</summary>
    public string? Fault()
    {
        if (Type is not ("" or "HTTPEvent" or "RPCEvent"))
        {
            return "type must be \"HTTPEvent\" or \"RPCEvent\"";
        }

        if (Stages?.Any(stage => stage is not ("*" or "OperationStart" or "OperationComplete")) == true)
        {
            return "stages must be \"OperationStart\" or \"OperationComplete\"";
        }

        if (Endpoints?.Any(endpoint => endpoint.SkipLast(1).Contains('*')) == true)
        {
            return "endpoints may have a * only at their end";
        }

        if (Operations?.All(IsOperation) == false)
        {
            return "operations must be HTTP methods in upper case, \"read\" or \"write\"";
        }

        if (this is { Type: "", Endpoints: null, Operations: null, Stages: null })
        {
            return "an empty filter would exclude every event";
        }

        return null;
    }

    private static bool IsOperation(string name) =>
        name is "*" or "GET" or "HEAD" or "PUT" or "POST" or "PATCH" or "DELETE" or "OPTIONS" or "read" or "write";
}
