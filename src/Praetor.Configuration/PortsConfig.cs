using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>The ports of the listeners; -1 disables a listener.</summary>
public sealed partial record PortsConfig
{
    public static PortsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Port of the DNS server, UDP and TCP; -1 turns it off.</summary>
    public required int Dns { get; init; }

    /// <summary>Port of the HTTP API; -1 turns it off.</summary>
    public required int Http { get; init; }

    /// <summary>Port of the HTTPS API; -1 turns it off.</summary>
    public required int Https { get; init; }

    /// <summary>Port of the plaintext gRPC API; -1 turns it off.</summary>
    public required int Grpc { get; init; }

    /// <summary>Port of the gRPC API over TLS: 8503 on servers unless set; -1 turns it off.</summary>
    public required int GrpcTls { get; init; }

    internal static PortsConfig Read(ConfigReader read) =>
        new(read)
        {
            Dns = NormalizeDisabled(read.Get(PortsKeys.Dns)),
            Http = NormalizeDisabled(read.Get(PortsKeys.Http)),
            Https = NormalizeDisabled(read.Get(PortsKeys.Https)),
            Grpc = NormalizeDisabled(read.Get(PortsKeys.Grpc)),
            GrpcTls = NormalizeDisabled(read.Get(PortsKeys.GrpcTls)),
        };

    private static int NormalizeDisabled(int port) => port > 0 ? port : -1;
}
