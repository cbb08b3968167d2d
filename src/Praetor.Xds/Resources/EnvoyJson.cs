using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Praetor.Xds.Graph;
using Xds.Type.V3;
using Extensions = Envoy.Extensions;
using Http = Envoy.Extensions.Filters.Http;
using Network = Envoy.Extensions.Filters.Network;

namespace Praetor.Xds.Resources;

/// <summary>Reads the pieces of Envoy's configuration that users write as JSON: the escape hatches.</summary>
internal static class EnvoyJson
{
    private const string TypeKey = "@type";

    /// <summary>
    /// All messages that Praetor knows: the files of <c>roots.txt</c> in Praetor.Envoy, and what they import.
    /// </summary>
    public static TypeRegistry Types => Loaded.Types;

    /// <summary>The message that a JSON object with an <c>@type</c> describes, checked by Envoy's rules.</summary>
    /// <exception cref="RenderException">
    /// The JSON is malformed or has another type, or Envoy would reject it.
    /// </exception>
    public static T Parse<T>(string text)
        where T : IMessage, new()
    {
        try
        {
            var known = WithUnknownTypesWrapped(JsonNode.Parse(text))?.ToJsonString() ?? "";
            var message = Loaded.Parser.Parse<Any>(known).Unpack<T>();
            return EnvoyRules.Validate(message, unpacks: true) is { } fault
                ? throw new RenderException($"Envoy would reject {message.Descriptor.Name}{fault}")
                : message;
        }
        catch (Exception malformed) when (IsMalformed(malformed))
        {
            throw new RenderException($"the JSON is not a valid Envoy {new T().Descriptor.Name}: {malformed.Message}");
        }
    }

    /// <summary>Parses an untyped JSON object.</summary>
    /// <exception cref="RenderException">The text is not a JSON object.</exception>
    public static Struct ParseObject(string json)
    {
        try
        {
            return Struct.Parser.ParseJson(json);
        }
        catch (Exception malformed) when (IsMalformed(malformed))
        {
            throw new RenderException($"the format is not a JSON object: {malformed.Message}");
        }
    }

    /// <summary>
    /// Whether a parser has thrown the exception because of invalid input. Protobuf's exceptions derive from
    /// <see cref="IOException"/>.
    /// </summary>
    private static bool IsMalformed(Exception failure) =>
        failure
            is JsonException
                or IOException
                or InvalidOperationException
                or ArgumentException
                or FormatException
                or OverflowException
                or InvalidCastException
                or NotSupportedException;

    /// <summary>
    /// Wraps unknown types in a <c>TypedStruct</c>, whose JSON Envoy decodes itself. Users can thus configure any of
    /// Envoy's hundreds of extensions, even if Praetor lacks its messages.
    /// </summary>
    private static JsonNode? WithUnknownTypesWrapped(JsonNode? node)
    {
        if (
            node is JsonObject typed
            && typed[TypeKey] is JsonValue url
            && Types.Find(Any.GetTypeName(url.ToString())) is null
        )
        {
            var value = typed.DeepClone().AsObject();
            value.Remove(TypeKey);
            typed.Clear();
            typed[TypeKey] = $"type.googleapis.com/{TypedStruct.Descriptor.FullName}";
            typed["typeUrl"] = url.ToString();
            typed["value"] = value;
        }
        else if (
            node is JsonObject members
            && members[TypeKey]?.ToString().EndsWith(".TypedStruct", StringComparison.Ordinal) != true
        )
        {
            members.ToList().ForEach(static member => WithUnknownTypesWrapped(member.Value));
        }
        else if (node is JsonArray items)
        {
            items.ToList().ForEach(static item => WithUnknownTypesWrapped(item));
        }

        return node;
    }

    /// <summary>Defers loading all protobuf descriptors until a proxy uses an escape hatch.</summary>
    private static class Loaded
    {
        public static readonly TypeRegistry Types = TypeRegistry.FromFiles(
            Envoy.Config.Bootstrap.V3.BootstrapReflection.Descriptor,
            Envoy.Config.Metrics.V3.MetricsServiceReflection.Descriptor,
            Envoy.Config.Trace.V3.ZipkinReflection.Descriptor,
            Extensions.AccessLoggers.File.V3.FileReflection.Descriptor,
            Extensions.AccessLoggers.OpenTelemetry.V3.LogsServiceReflection.Descriptor,
            Extensions.AccessLoggers.Stream.V3.StreamReflection.Descriptor,
            Extensions.Clusters.Aggregate.V3.ClusterReflection.Descriptor,
            Extensions.Filters.Listener.OriginalDst.V3.OriginalDstReflection.Descriptor,
            Extensions.Filters.Listener.TlsInspector.V3.TlsInspectorReflection.Descriptor,
            // Envoy does not unwrap a TypedStruct in request_id_extension, so this type must be known.
            Extensions.RequestId.Uuid.V3.UuidReflection.Descriptor,
            Extensions.TransportSockets.Tls.V3.TlsReflection.Descriptor,
            Extensions.TransportSockets.Tls.V3.TlsSpiffeValidatorConfigReflection.Descriptor,
            Extensions.Upstreams.Http.V3.HttpProtocolOptionsReflection.Descriptor,
            Http.ExtAuthz.V3.ExtAuthzReflection.Descriptor,
            Http.Fault.V3.FaultReflection.Descriptor,
            Http.GrpcHttp1Bridge.V3.ConfigReflection.Descriptor,
            Http.GrpcStats.V3.ConfigReflection.Descriptor,
            Http.HeaderToMetadata.V3.HeaderToMetadataReflection.Descriptor,
            Http.JwtAuthn.V3.ConfigReflection.Descriptor,
            Http.LocalRatelimit.V3.LocalRateLimitReflection.Descriptor,
            Http.Lua.V3.LuaReflection.Descriptor,
            Http.Rbac.V3.RbacReflection.Descriptor,
            Http.Router.V3.RouterReflection.Descriptor,
            Http.Wasm.V3.WasmReflection.Descriptor,
            Network.ConnectionLimit.V3.ConnectionLimitReflection.Descriptor,
            Network.ExtAuthz.V3.ExtAuthzReflection.Descriptor,
            Network.HttpConnectionManager.V3.HttpConnectionManagerReflection.Descriptor,
            Network.Rbac.V3.RbacReflection.Descriptor,
            Network.SniCluster.V3.SniClusterReflection.Descriptor,
            Network.TcpProxy.V3.TcpProxyReflection.Descriptor,
            Network.Wasm.V3.WasmReflection.Descriptor,
            TypedStructReflection.Descriptor
        );

        public static readonly JsonParser Parser = new(JsonParser.Settings.Default.WithTypeRegistry(Types));
    }
}
