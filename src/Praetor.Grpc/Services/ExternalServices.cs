using Praetor.Grpc.Serving;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Services;

/// <summary>The services of the gRPC ports (8502, 8503) other than xDS.</summary>
public static class ExternalServices
{
    /// <summary>The services that only servers offer.</summary>
    /// <param name="link">Authorizes and executes RPC methods.</param>
    /// <param name="dataplanes">Authorizes and executes the dataplane calls that are not RPC methods.</param>
    public static IEnumerable<IGrpcService> CreateForServer(IServerLink link, IDataplaneCalls dataplanes) =>
        [
            new AclService(link),
            new CAService(link, dataplanes),
            new BootstrapService(dataplanes),
            new ServerListService(dataplanes),
        ];

    /// <summary>
    /// The service for the servers of peers. The server port has it too: Consul's followers forward the exchange of a
    /// secret there.
    /// </summary>
    public static IGrpcService CreateForPeers(IServerLink link, IPeerAcceptor acceptor) =>
        new PeerStreamService(link, acceptor);

    /// <summary>The service that every agent has.</summary>
    public static IGrpcService CreateForDns(DnsRelay relay) => new DnsRelayService(relay);
}
