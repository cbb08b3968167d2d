using Envoy.Config.Cluster.V3;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;

namespace Praetor.Proxy.Tests;

/// <summary>The tables of a proxy without sockets, which take resources in Envoy's JSON.</summary>
internal sealed class TestTables
{
    public TestTables()
    {
        var log = new ProxyLog("test", Log.CreateLogger("proxy"), Clock);
        Tables = new ProxyTables(
            new ProxyServices(Clock, NullLogger.Instance, new SimulatedWeb(), new AccessLogWriter(log)),
            log
        );
    }

    /// <summary>Knows all of Envoy's messages, also those that the proxy rejects.</summary>
    public static JsonParser Json { get; } =
        new(
            JsonParser.Settings.Default.WithTypeRegistry(
                TypeRegistry.FromFiles(
                    typeof(Cluster)
                        .Assembly.GetTypes()
                        .Select(static it => it.GetProperty("Descriptor")?.GetValue(null))
                        .OfType<FileDescriptor>()
                )
            )
        );

    public LogRecorder Log { get; } = new();

    public ManualClock Clock { get; } = new();

    public ProxyTables Tables { get; }

    public static Resource BuildResource(string name, IMessage message) =>
        new()
        {
            Name = name,
            Version = $"{name}-1",
            Resource_ = Any.Pack(message),
        };

    /// <summary>Returns why it was rejected; null if it is in force.</summary>
    public string? Put(string name, IMessage message) =>
        Tables.Apply(Any.Pack(message).TypeUrl, [BuildResource(name, message)], []).SingleOrDefault();

    /// <summary>The same for JSON, in which <c>'</c> stands for a quote.</summary>
    public string? Put<T>(string name, string json)
        where T : IMessage, new() => Put(name, Json.Parse<T>(json.Replace('\'', '"')));
}
