using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>tls</c>.</summary>
internal static class TlsKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly TlsStanza Defaults = new(Keys, TlsStanza.DefaultsPath, "every listener");

    public static readonly TlsStanza Rpc = new(Keys, TlsStanza.RpcPath, "server RPC");

    public static readonly TlsStanza Https = new(Keys, "tls.https", "HTTPS");

    public static readonly TlsStanza Grpc = new(Keys, "tls.grpc", "gRPC");

    public static KeyGroup Group => Keys;
}
