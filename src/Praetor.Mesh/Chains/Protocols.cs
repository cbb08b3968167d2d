using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;

namespace Praetor.Mesh.Chains;

/// <summary>The protocol that a service speaks, as discovery chains see it.</summary>
public static class Protocols
{
    public const string Tcp = "tcp";

    /// <summary>Whether a proxy can route and split requests of the protocol.</summary>
    public static bool IsHttp(string protocol) => protocol is "http" or "http2" or "grpc";

    /// <summary>
    /// Returns the protocol in lower case. As in Consul 1.16, a service whose <c>service-defaults</c> have no protocol
    /// uses TCP, regardless of <c>proxy-defaults</c>.
    /// </summary>
    public static string Resolve(EntrySet entries, string service)
    {
        var protocol = entries.FindDefaults(service)?.Protocol ?? entries.Proxies.Protocol;
        return protocol.Length > 0 ? NameCase.Lower(protocol) : Tcp;
    }
}
