using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>The arguments of <c>builtin/lua</c>, which runs a script on each HTTP request.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record LuaArguments : IExtensionArguments
{
    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c> or <c>outbound</c>.</summary>
    public string Listener { get; init; } = "";

    public string Script { get; init; } = "";

    public string? Fault() =>
        EnvoyExtensionRules.FormatList(
            Script.Length == 0 ? "missing Script value" : null,
            ProxyType is "" or "connect-proxy" or "api-gateway"
                ? null
                : $"unexpected ProxyType {GoQuote.Quote(ProxyType)}",
            Listener is "inbound" or "outbound" ? null : $"unexpected Listener {GoQuote.Quote(Listener)}"
        );
}
