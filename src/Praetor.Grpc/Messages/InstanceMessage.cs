using Google.Protobuf;
using Google.Protobuf.Collections;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Riok.Mapperly.Abstractions;
using Common = Praetor.Model.Protos;

namespace Praetor.Grpc.Messages;

/// <summary>
/// Converts an instance with its node and checks between the model and <c>service.proto</c>. Mapperly generates the
/// partial methods, and warns about a field that gets no value. A list or map without elements becomes null, as in Go.
/// </summary>
[Mapper(
    PropertyNameMappingStrategy = PropertyNameMappingStrategy.CaseInsensitive,
    RequiredMappingStrategy = RequiredMappingStrategy.Target,
    ThrowOnMappingNullMismatch = false
)]
internal static partial class InstanceMessage
{
    public static partial Protos.CheckServiceNode ToMessage(this CheckServiceNode instance);

    public static partial CheckServiceNode ToRecord(this Protos.CheckServiceNode message);

    [MapPropertyFromSource(nameof(Protos.Node.RaftIndex), Use = nameof(ToIndexMessage))]
    private static partial Protos.Node ToMessage(Node node);

    [MapNestedProperties(nameof(message.RaftIndex))]
    private static partial Node ToRecord(Protos.Node message);

    [MapPropertyFromSource(nameof(Protos.NodeService.RaftIndex), Use = nameof(ToIndexMessage))]
    [MapValue(nameof(Protos.NodeService.EnterpriseMeta), Use = nameof(CreateEnterpriseMeta))]
    private static partial Protos.NodeService ToMessage(NodeService service);

    [MapNestedProperties(nameof(message.RaftIndex))]
    private static partial NodeService ToRecord(Protos.NodeService message);

    [MapPropertyFromSource(nameof(Protos.HealthCheck.RaftIndex), Use = nameof(ToIndexMessage))]
    [MapValue(nameof(Protos.HealthCheck.EnterpriseMeta), Use = nameof(CreateEnterpriseMeta))]
    private static partial Protos.HealthCheck ToMessage(HealthCheck check);

    [MapNestedProperties(nameof(message.RaftIndex))]
    private static partial HealthCheck ToRecord(Protos.HealthCheck message);

    [MapProperty(nameof(port.Default), nameof(Protos.NamedPort.IsDefault))]
    private static partial Protos.NamedPort ToMessage(NamedPort port);

    [MapProperty(nameof(message.IsDefault), nameof(NamedPort.Default))]
    private static partial NamedPort ToRecord(Protos.NamedPort message);

    private static partial ServiceAddress ToRecord(Protos.ServiceAddress message);

    [MapperIgnoreTarget(nameof(Upstream.DestinationPort))]
    [MapperIgnoreTarget(nameof(Upstream.IngressHosts))]
    private static partial Upstream ToRecord(Protos.Upstream message);

    [MapperIgnoreTarget(nameof(ConnectProxyConfig.MutualTlsMode))]
    private static partial ConnectProxyConfig ToRecord(Protos.ConnectProxyConfig message);

    [MapperIgnoreTarget(nameof(ServiceConnect.SidecarService))]
    private static partial ServiceConnect ToRecord(Protos.ServiceConnect message);

    private static partial ExposePath ToRecord(Protos.ExposePath message);

    private static partial EnvoyExtension ToRecord(Protos.EnvoyExtension message);

    [UserMapping(Default = false)]
    private static Protos.RaftIndex ToIndexMessage(IRaftIndexed record) => CommonMessages.ToIndexMessage(record);

    private static Protos.EnterpriseMeta CreateEnterpriseMeta() => new();

    private static Duration ToMessage(GoDuration duration) => duration.ToMessage();

    // Mapperly finds the methods below by their exact types. It takes every type of protoc's code as nullable.
    private static Protos.HeaderValue? ToMessage(IReadOnlyList<string>? values) => new() { Value = { values ?? [] } };

    private static ByteString? ToMessage(IReadOnlyDictionary<string, object?>? map) => DynamicMessage.ToBytes(map);

    private static IReadOnlyDictionary<string, object?>? ToRecord(ByteString? bytes) =>
        DynamicMessage.ToMap(bytes ?? ByteString.Empty);

    private static GoDuration ToRecord(Duration? message) => message.ToGoDuration();

    private static IReadOnlyList<string>? ToRecord(RepeatedField<string?>? texts) => texts.AssumeNotNull().ToTexts();

    private static IReadOnlyList<HealthCheck>? ToRecord(RepeatedField<Protos.HealthCheck?>? all) =>
        all.AssumeNotNull().ToRecords(ToRecord);

    private static IReadOnlyList<NamedPort>? ToRecord(RepeatedField<Protos.NamedPort?>? all) =>
        all.AssumeNotNull().ToRecords(ToRecord);

    private static IReadOnlyList<Upstream>? ToRecord(RepeatedField<Protos.Upstream?>? all) =>
        all.AssumeNotNull().ToRecords(ToRecord);

    private static IReadOnlyList<ExposePath>? ToRecord(RepeatedField<Protos.ExposePath?>? all) =>
        all.AssumeNotNull().ToRecords(ToRecord);

    private static IReadOnlyList<EnvoyExtension>? ToRecord(RepeatedField<Protos.EnvoyExtension?>? all) =>
        all.AssumeNotNull().ToRecords(ToRecord);

    private static IReadOnlyDictionary<string, string>? ToRecord(RepeatedField<Common.TextPair?>? pairs) =>
        pairs.AssumeNotNull().ToMap();

    private static IReadOnlyDictionary<string, ServiceAddress>? ToRecord(RepeatedField<Protos.AddressPair?>? pairs) =>
        pairs.AssumeNotNull().ToMap(static pair => (pair.Key, ToRecord(pair.Value ?? new())));

    private static IReadOnlyDictionary<string, IReadOnlyList<string>?>? ToRecord(
        RepeatedField<Protos.HeaderPair?>? pairs
    ) => pairs.AssumeNotNull().ToMap(static pair => (pair.Key, pair.Value?.Value.ToTexts()));
}
