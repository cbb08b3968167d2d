using System.Net;
using System.Text;
using Envoy.Config.Core.V3;
using Envoy.Service.Auth.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Network;
using Praetor.Mesh.Spiffe;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tls;
using HttpAttributes = Envoy.Service.Auth.V3.AttributeContext.Types.HttpRequest;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>Builds the message that describes a request or a connection to a gRPC authorization service.</summary>
internal sealed class CheckRequests
{
    private const string IdentityNamespace = "consul";
    private const string ClaimsNamespace = "envoy.filters.http.jwt_authn";

    private static readonly string[] PseudoHeaders = [":authority", ":method", ":path", ":scheme"];

    /// <summary>Whether the service gets the client's certificate.</summary>
    public bool IncludesCertificate { get; init; }

    /// <summary>Whether the service gets a request body as bytes. Otherwise it gets the body as UTF-8 text.</summary>
    public bool SendsRawBody { get; init; }

    /// <summary>The namespaces of Envoy's dynamic metadata that the service gets.</summary>
    public IReadOnlyList<string> Namespaces { get; init; } = [];

    /// <param name="body">Null if the service gets no request body.</param>
    public CheckRequest Build(Traffic traffic, BufferedBody? body)
    {
        var (downstream, client) = (traffic.Downstream, traffic.Downstream.Identity);
        var attributes = new AttributeContext
        {
            Source = new()
            {
                Address = ToAddress(downstream.Remote),
                Principal = client.Uri,
                Certificate = IncludesCertificate && client != DownstreamIdentity.Anonymous ? client.EscapedPem : "",
            },
            Destination = new()
            {
                Address = ToAddress(downstream.Destination),
                Principal = downstream.Chain?.Tls?.OwnUri ?? "",
            },
        };
        if (traffic is HttpCall call)
        {
            attributes.Request = new() { Time = call.StartTime.ToTimestamp(), Http = BuildHttpAttributes(call, body) };
            attributes.MetadataContext = BuildMetadata(call);
        }

        return new CheckRequest { Attributes = attributes };
    }

    private static Address? ToAddress(EndPoint? address) =>
        address switch
        {
            IPEndPoint ip => new()
            {
                SocketAddress = new() { Address = $"{ip.Address.Unmap()}", PortValue = (uint)ip.Port },
            },
            null => null,
            _ => new() { Pipe = new() { Path = $"{address}" } },
        };

    private HttpAttributes BuildHttpAttributes(HttpCall call, BufferedBody? body)
    {
        var request = call.Request;
        var http = new HttpAttributes
        {
            Id = request.Header("x-request-id") ?? "",
            Method = request.Method,
            Path = request.Target,
            Host = request.Header(":authority"),
            Scheme = request.Scheme,
            Size = call.Context.Request.ContentLength ?? -1,
            Protocol = call.Context.Request.Protocol,
        };
        foreach (var name in request.Headers.Keys.Select(static it => it.ToLowerInvariant()).Concat(PseudoHeaders))
        {
            if (name is not ("host" or BufferedBody.PartialHeader) && request.Header(name) is { } value)
            {
                http.Headers[name] = value;
            }
        }

        if (body is not null)
        {
            http.Headers[BufferedBody.PartialHeader] = body.IsPartial ? "true" : "false";
            http.RawBody = SendsRawBody ? ByteString.CopyFrom(body.Bytes.Span) : ByteString.Empty;
            http.Body = SendsRawBody ? "" : Encoding.UTF8.GetString(body.Bytes.Span);
        }

        return http;
    }

    /// <summary>
    /// Under Consul, Envoy extracts the client's identity from <c>x-forwarded-client-cert</c>. This proxy takes the
    /// identity from the verified certificate, so that no header can influence it.
    /// </summary>
    private Metadata BuildMetadata(HttpCall call)
    {
        var metadata = new Metadata();
        if (
            Namespaces.Contains(IdentityNamespace)
            && SpiffeUri.TryParse(call.Downstream.Identity.Uri, out var id, out _)
            && id is ServiceSpiffeId client
        )
        {
            metadata.FilterMetadata[IdentityNamespace] = new Struct
            {
                Fields =
                {
                    ["trust-domain"] = Value.ForString(client.Host),
                    ["partition"] = Value.ForString(SpiffeId.Default),
                    ["namespace"] = Value.ForString(client.Namespace),
                    ["datacenter"] = Value.ForString(client.Datacenter),
                    ["service"] = Value.ForString(client.Service),
                },
            };
        }

        if (Namespaces.Contains(ClaimsNamespace) && call.Request.Claims is { } providers)
        {
            metadata.FilterMetadata[ClaimsNamespace] = new Struct
            {
                Fields =
                {
                    providers.ToDictionary(static it => it.Key, static it => Value.Parser.ParseJson(it.Value.ToJson())),
                },
            };
        }

        return metadata;
    }
}
