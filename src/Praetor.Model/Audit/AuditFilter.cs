using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Audit;

/// <summary>
/// An <c>audit.filter</c> block of the configuration, in Nomad's format. The audit log omits events that match all keys
/// of the filter. A missing key matches everything, and a pattern that ends with <c>*</c> matches a prefix.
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

    /// <summary>Returns the validation error, or null if the filter is valid.</summary>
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
