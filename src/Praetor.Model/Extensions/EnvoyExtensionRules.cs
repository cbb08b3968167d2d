using System.Text.RegularExpressions;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;

namespace Praetor.Model.Extensions;

/// <summary>Names the built-in Envoy extensions, and decodes and validates their arguments.</summary>
public static partial class EnvoyExtensionRules
{
    public const string ExtAuthz = "builtin/ext-authz";
    public const string Lua = "builtin/lua";
    public const string PropertyOverride = "builtin/property-override";
    public const string Wasm = "builtin/wasm";

    /// <summary>Consul added this extension in version 1.17.</summary>
    public const string OtelAccessLogging = "builtin/otel-access-logging";

    /// <summary>Consul Enterprise added this extension in version 1.18.</summary>
    public const string FaultInjection = "builtin/fault-injection";

    private const string Lambda = "builtin/aws/lambda";

    /// <summary>
    /// Decodes an extension's arguments into the matching record. Keys are case-insensitive, and unknown keys are
    /// ignored.
    /// </summary>
    /// <param name="extension">An extension from a config entry or a registration. It may be invalid.</param>
    /// <param name="fault">Consul's validation error, or null.</param>
    /// <param name="isNew">Also rejects two spellings of one key, which a stored extension may have.</param>
    /// <returns>Null if the extension is invalid.</returns>
    public static IExtensionArguments? ParseArguments(EnvoyExtension extension, out string? fault, bool isNew = false)
    {
        var text = UntypedValue.ToObject(extension.Arguments ?? WireMap<object?>.Empty);
        (var arguments, fault) = extension.Name switch
        {
            ExtAuthz => Decoded<ExtAuthzArguments>(text, isNew),
            Lua => Decoded<LuaArguments>(text, isNew),
            PropertyOverride => Decoded<PropertyOverrideArguments>(text, isNew),
            Wasm => Decoded<WasmArguments>(text, isNew),
            OtelAccessLogging => Decoded<OtelLogArguments>(text, isNew),
            FaultInjection => Decoded<FaultInjectionArguments>(text, isNew),
            Lambda => Decoded<LambdaArguments>(text, isNew),
            _ => (null, $"name {GoQuote.Quote(extension.Name)} is not a built-in extension"),
        };
        return fault is null ? arguments : null;
    }

    /// <summary>Returns at most one validation error for each extension.</summary>
    internal static IEnumerable<string> Faults(IReadOnlyList<EnvoyExtension>? extensions) =>
        (extensions ?? [])
            .Select(static (it, at) => EntryRules.After($"invalid EnvoyExtensions[{at}]", Validate(it)))
            .OfType<string>();

    /// <summary>Formats the non-null errors as one list, as Consul does. Returns null if there are none.</summary>
    internal static string? FormatList(params string?[] faults) => EntryRules.ValidateAll(faults.OfType<string>());

    internal static string? ValidateProxyType(string type) =>
        type is "" or "connect-proxy"
            ? null
            : $"unsupported ProxyType {GoQuote.Quote(type)}, only \"connect-proxy\" is supported";

    internal static string? ValidateListenerType(string type) =>
        type is "inbound" or "outbound"
            ? null
            : $"unsupported ListenerType {GoQuote.Quote(type)}, expected \"inbound\" or \"outbound\"";

    internal static string? ValidateFormats(string field, IEnumerable<string>? formats) =>
        formats?.All(EnvoyFormats.DescribesOnlyTraffic) == false
            ? $"{field} may contain only operators that describe the request or the connection. Write a percent sign as %%"
            : null;

    /// <summary>The error text is appended to the position of the extension.</summary>
    private static string? Validate(EnvoyExtension extension) =>
        (extension.Name.Length == 0 ? ": Name is required" : null)
        ?? EntryRules.After(".EnvoyVersion: ", ValidateConstraints(extension.EnvoyVersion))
        ?? EntryRules.After(".ConsulVersion: ", ValidateConstraints(extension.ConsulVersion))
        ?? (
            ParseArguments(extension, out var fault, isNew: true) is null
                ? EntryRules.After($"[{extension.Name}]: ", fault)
                : null
        );

    private static string? ValidateConstraints(string constraints) =>
        constraints.Length == 0
            ? null
            : EntryRules.After(
                "Malformed constraint: ",
                constraints.Split(',').FirstOrDefault(static it => !Constraint().IsMatch(it))
            );

    private static (IExtensionArguments? Arguments, string? Fault) Decoded<T>(ObjectNode text, bool isNew)
        where T : IWireRecord<T>, IShapedRecord, IExtensionArguments
    {
        try
        {
            var arguments = WeakDecoder.Read<T>(text, out var errors);
            var conflict = isNew ? errors.SpellingConflict : null;
            return (arguments, errors.WrongValuesText is { Length: > 0 } wrong ? wrong : conflict ?? arguments.Fault());
        }
        catch (WireFormatException)
        {
            // The arguments are converted through msgpack, whose reader can fail here only if they nest too deeply.
            return (null, StoredValues.TooDeep);
        }
    }

    /// <summary>
    /// One constraint of https://pkg.go.dev/github.com/hashicorp/go-version. The groups are atomic, so matching takes
    /// linear time.
    /// </summary>
    [GeneratedRegex(
        @"^(?>\s*)(?:!=|>=|<=|~>|[=<>])?(?>\s*)v?(?>[0-9]+(?:\.[0-9]+)*)(?>[-+A-Za-z~][-+.0-9A-Za-z~]*)?(?>\s*)$"
    )]
    private static partial Regex Constraint();
}
