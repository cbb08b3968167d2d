using Praetor.Foundation.Decoding;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Extensions;

/// <summary>A server that an extension calls: an upstream of the proxy, or an address.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtensionTarget
{
    public ServiceName Service { get; init; } = ServiceName.Empty;

    [FieldName("URI")]
    public string Uri { get; init; } = "";

    /// <summary>A Go duration; empty for the default of the extension.</summary>
    public string Timeout { get; init; } = "";

    /// <summary>
    /// The host and the port of <see cref="Uri"/>, without a scheme and brackets; null if it has no port.
    /// </summary>
    public (string Host, int Port)? Address()
    {
        var address = Uri[(Uri.IndexOf("://", StringComparison.Ordinal) is var scheme and >= 0 ? scheme + 3 : 0)..];
        return HostPort.Split(address) is var (host, digits) && HostPort.TryParsePort(digits, out var port)
            ? (host, port)
            : null;
    }

    /// <summary>
    /// Validates the target of a service in <c>Config</c>. It must have either a service name or an address.
    /// </summary>
    internal static string? Validate(string field, ExtensionTarget? target)
    {
        var faults = target is null
            ? EnvoyExtensionRules.FormatList($"{field}.Target must be set")
            : EnvoyExtensionRules.FormatList(
                (target.Service.Name.Length == 0) == (target.Uri.Length == 0)
                    ? "exactly one of Target.Service or Target.URI must be set"
                    : null,
                target.Uri.Length == 0 ? null : target.ValidateAddress(),
                target.ValidateTimeout("Target")
            );
        return faults is null ? null : $"failed to validate Config.{field}: {faults}";
    }

    internal string? ValidateTimeout(string field) =>
        Timeout.Length == 0 || GoDuration.TryParse(Timeout, out _, out var cause)
            ? null
            : $"failed to parse {field}.Timeout {GoQuote.Quote(Timeout)} as a duration: {cause}";

    /// <summary>A call to an address has no TLS, so it must stay on the local host.</summary>
    private string? ValidateAddress() =>
        Address() switch
        {
            null => $"invalid format for Target.URI {GoQuote.Quote(Uri)}: expected host:port",
            ("localhost" or "127.0.0.1" or "::1", _) => null,
            _ => $"invalid host for Target.URI {GoQuote.Quote(Uri)}: expected \"localhost\", \"127.0.0.1\", or \"::1\"",
        };
}
