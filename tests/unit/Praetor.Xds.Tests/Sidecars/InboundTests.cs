using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

public sealed class InboundTests
{
    /// <summary>Bug: both paths used the protocol of the first one.</summary>
    [Theory]
    [InlineData("http", "http2")]
    [InlineData("http2", "http")]
    public void Exposed_paths_on_one_port_each_use_their_own_protocol(string first, string second)
    {
        var sidecar = new RenderedSidecar(
            $"'Expose':{{'Paths':[{{'Path':'/first','ListenerPort':11,'LocalPathPort':81,'Protocol':'{first}'}},"
                + $"{{'Path':'/second','ListenerPort':12,'LocalPathPort':81,'Protocol':'{second}'}}]}}"
        );

        Assert.Equal([first, second], [ReadProtocol("first"), ReadProtocol("second")]);

        string ReadProtocol(string path)
        {
            var name = sidecar
                .UnpackManager($"exposed_path_{path}")
                .RouteConfig.VirtualHosts[0]
                .Routes[0]
                .Route_.Cluster;
            var bytes = sidecar.Resources[Xds.Resources.ResourceType.Cluster][name].Message.Resource.Value;
            return Envoy.Config.Cluster.V3.Cluster.Parser.ParseFrom(bytes).TypedExtensionProtocolOptions.Count > 0
                ? "http2"
                : "http";
        }
    }

    /// <summary>Bug: a gRPC service could not learn who its client is.</summary>
    [Theory]
    [InlineData("http")]
    [InlineData("grpc")]
    public void Application_gets_the_certificate_of_its_client(string protocol)
    {
        var manager = new RenderedSidecar($"'Config':{{'protocol':'{protocol}'}}").UnpackManager("public_listener");

        Assert.Equal(
            HttpConnectionManager.Types.ForwardClientCertDetails.AppendForward,
            manager.ForwardClientCertDetails
        );
        Assert.True(manager.SetCurrentClientCertDetails.Uri);
    }
}
