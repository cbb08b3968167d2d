using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Extensions = Envoy.Extensions;
using HttpFilters = Envoy.Extensions.Filters.Http;
using NetworkFilters = Envoy.Extensions.Filters.Network;

namespace Praetor.Proxy.Resources;

/// <summary>
/// Decodes a resource, and rejects it if it has a type or field that <see cref="SupportedFields"/> does not list. No
/// filter or condition is therefore skipped silently, and other code need not check for unsupported fields.
/// </summary>
/// <param name="ignored">Called with the name of each field that is set and has no effect.</param>
internal sealed class ResourceReader(Action<string> ignored)
{
    // The parser limits the depth within one message. This limit also covers messages nested through Any.
    private const int DepthMax = 100;

    /// <summary>The resource types, and all types that they may contain as <c>Any</c>.</summary>
    public static TypeRegistry Types { get; } =
        TypeRegistry.FromMessages(
            Envoy.Config.Cluster.V3.Cluster.Descriptor,
            Envoy.Config.Listener.V3.Listener.Descriptor,
            Envoy.Config.Route.V3.RouteConfiguration.Descriptor,
            Extensions.AccessLoggers.File.V3.FileAccessLog.Descriptor,
            Extensions.AccessLoggers.Stream.V3.StdoutAccessLog.Descriptor,
            Extensions.Clusters.Aggregate.V3.ClusterConfig.Descriptor,
            Extensions.Filters.Listener.HttpInspector.V3.HttpInspector.Descriptor,
            Extensions.Filters.Listener.OriginalDst.V3.OriginalDst.Descriptor,
            Extensions.Filters.Listener.TlsInspector.V3.TlsInspector.Descriptor,
            Extensions.TransportSockets.Tls.V3.Secret.Descriptor,
            Extensions.TransportSockets.Tls.V3.SPIFFECertValidatorConfig.Descriptor,
            Extensions.TransportSockets.Tls.V3.UpstreamTlsContext.Descriptor,
            Extensions.Upstreams.Http.V3.HttpProtocolOptions.Descriptor,
            HttpFilters.ExtAuthz.V3.ExtAuthz.Descriptor,
            HttpFilters.Fault.V3.HTTPFault.Descriptor,
            HttpFilters.GrpcHttp1Bridge.V3.Config.Descriptor,
            HttpFilters.GrpcStats.V3.FilterConfig.Descriptor,
            HttpFilters.HeaderToMetadata.V3.Config.Descriptor,
            HttpFilters.JwtAuthn.V3.JwtAuthentication.Descriptor,
            HttpFilters.LocalRatelimit.V3.LocalRateLimit.Descriptor,
            HttpFilters.Rbac.V3.RBAC.Descriptor,
            HttpFilters.Router.V3.Router.Descriptor,
            NetworkFilters.ConnectionLimit.V3.ConnectionLimit.Descriptor,
            NetworkFilters.ExtAuthz.V3.ExtAuthz.Descriptor,
            NetworkFilters.HttpConnectionManager.V3.HttpConnectionManager.Descriptor,
            NetworkFilters.Rbac.V3.RBAC.Descriptor,
            NetworkFilters.SniCluster.V3.SniCluster.Descriptor,
            NetworkFilters.TcpProxy.V3.TcpProxy.Descriptor
        );

    /// <summary>The message in a typed configuration.</summary>
    /// <exception cref="RejectedResourceException">
    /// It is missing or malformed, or its type or one of its fields is unknown.
    /// </exception>
    public static IMessage Unpack(Any? packed)
    {
        var name = Any.GetTypeName(packed?.TypeUrl ?? "");
        if (packed is null || Types.Find(name) is not { Parser: { } parser })
        {
            throw RejectedResourceException.Unsupported(name.Length > 0 ? name : "a filter without a typed_config");
        }

        try
        {
            var message = parser.WithDiscardUnknownFields(true).ParseFrom(packed.Value);
            return message.CalculateSize() == parser.ParseFrom(packed.Value).CalculateSize()
                ? message
                : throw RejectedResourceException.Unsupported($"a field of a newer Envoy in {name}");
        }
        catch (Exception malformed) when (malformed is InvalidProtocolBufferException or InvalidOperationException)
        {
            throw new RejectedResourceException($"{name} is malformed: {malformed.Message}");
        }
    }

    /// <summary>Decodes a resource, and validates all of its fields.</summary>
    /// <exception cref="RejectedResourceException">The resource is malformed or unsupported.</exception>
    public IMessage Accept(Any? resource)
    {
        var message = Unpack(resource);
        Visit(message, depth: 0);
        return message;
    }

    private void Visit(object? value, int depth)
    {
        switch (value)
        {
            case not null when depth > DepthMax:
                throw new RejectedResourceException("the resource is nested too deeply");
            case Any packed:
                Visit(Unpack(packed), depth + 1);
                break;
            case IMessage message when message.Descriptor.File.Package != "google.protobuf":
                VisitFields(message, depth + 1);
                break;
            case IDictionary map:
                Visit(map.Values, depth);
                break;
            case ICollection items:
                foreach (var item in items)
                {
                    Visit(item, depth);
                }

                break;
        }
    }

    private void VisitFields(IMessage message, int depth)
    {
        var type = message.Descriptor;
        var supported =
            SupportedFields.FindFields(type.FullName) ?? throw RejectedResourceException.Unsupported(type.FullName);
        if (supported.Contains("*"))
        {
            return;
        }

        foreach (var field in type.Fields.InFieldNumberOrder().Where(field => IsSet(field, message)))
        {
            if (supported.Contains(field.Name))
            {
                Visit(field.Accessor.GetValue(message), depth);
            }
            else if (supported.Contains($"~{field.Name}"))
            {
                ignored($"{type.Name}.{field.Name}");

                // It may hold a type that the admin page cannot show.
                field.Accessor.Clear(message);
            }
            else
            {
                throw RejectedResourceException.Unsupported($"{type.Name}.{field.Name}");
            }
        }
    }

    private static bool IsSet(FieldDescriptor field, IMessage message) =>
        field.HasPresence
            ? field.Accessor.HasValue(message)
            : field.Accessor.GetValue(message) switch
            {
                ICollection items => items.Count > 0,
                ByteString bytes => !bytes.IsEmpty,
                string text => text.Length > 0,
                var number => Convert.ToDouble(number, System.Globalization.CultureInfo.InvariantCulture) != 0,
            };
}
