using Praetor.Foundation.Hcl;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The fields and kinds of newer Consul versions that Praetor does not implement. Newer clients send some of these
/// fields even while they are empty. docs/compatibility/config-entries.md lists them.
/// </summary>
internal static class UnsupportedFields
{
    /// <summary>Whether a newer Consul version has this kind of config entry.</summary>
    public static bool HasKind(string kind) => kind is "rate-limit" or "inference-gateway";

    /// <summary>Whether a key that the record of the kind lacks, at any depth, names such a field.</summary>
    public static bool Has(string kind, string key)
    {
        var name = key.Replace("_", "", StringComparison.Ordinal).ToUpperInvariant();
        return kind switch
        {
            ConfigEntryKinds.Mesh => name is "ECDHCURVES",
            ConfigEntryKinds.TerminatingGateway => name.StartsWith("CREDENTIAL", StringComparison.Ordinal),
            ConfigEntryKinds.ServiceDefaults or ConfigEntryKinds.IngressGateway => name
                is "CONSECUTIVE5XX"
                    or "CONSECUTIVEGATEWAYFAILURE"
                    or "ENFORCINGCONSECUTIVEGATEWAYFAILURE",
            ConfigEntryKinds.ApiGateway or ConfigEntryKinds.HttpRoute or ConfigEntryKinds.TcpRoute => name
                is "TLS"
                    or "SDS"
                    or "DEFAULTS"
                    or "LIMITS"
                    or "INVERT"
                    or "EXTPROC"
                    or "EXTAUTHZ",
            _ => false,
        };
    }

    /// <summary>Whether the value is Go's zero value, or an object that contains only such values.</summary>
    public static bool IsEmpty(ValueNode value) =>
        value switch
        {
            ObjectNode map => map.Entries.All(static it => IsEmpty(it.Value)),
            ListNode list => list.Items.All(IsEmpty),
            _ => value is NullNode or TruthNode { Value: false } or NumberNode { Value: 0 } or TextNode { Text: "" },
        };
}
