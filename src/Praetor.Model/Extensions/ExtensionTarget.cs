using Praetor.Foundation.Decoding;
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

    internal string? FaultOfTimeout(string field) =>
        Timeout.Length == 0 || GoDuration.TryParse(Timeout, out _, out var cause)
            ? null
            : $"failed to parse {field}.Timeout {GoQuote.Quote(Timeout)} as a duration: {cause}";
}
