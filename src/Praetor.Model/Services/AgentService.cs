using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Services;

/// <summary>An instance as its own agent shows it.</summary>
[JsonRecord(GoType = "api.AgentService", Ignores = ["Namespace", "Partition"])]
public sealed partial record AgentService
{
    /// <inheritdoc cref="NodeService.Kind"/>
    [JsonField(OmitEmpty = true)]
    public string Kind { get; init; } = "";

    /// <inheritdoc cref="NodeService.ID"/>
    public string ID { get; init; } = "";

    /// <inheritdoc cref="NodeService.Service"/>
    public string Service { get; init; } = "";

    /// <inheritdoc cref="NodeService.Tags"/>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <inheritdoc cref="NodeService.Meta"/>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <inheritdoc cref="NodeService.Port"/>
    public int Port { get; init; }

    /// <inheritdoc cref="NodeService.Ports"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<NamedPort>? Ports { get; init; }

    /// <inheritdoc cref="NodeService.Address"/>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="NodeService.SocketPath"/>
    [JsonField(OmitEmpty = true)]
    public string SocketPath { get; init; } = "";

    /// <inheritdoc cref="NodeService.TaggedAddresses"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, ServiceAddress>? TaggedAddresses { get; init; }

    /// <inheritdoc cref="NodeService.Weights"/>
    public Weights Weights { get; init; } = Weights.Empty;

    /// <inheritdoc cref="NodeService.EnableTagOverride"/>
    public bool EnableTagOverride { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    [JsonField(OmitEmpty = true)]
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    [JsonField(OmitEmpty = true)]
    public ulong ModifyIndex { get; init; }

    /// <summary>
    /// A hash of the registration, for blocking queries. Only the response for a single instance has this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ContentHash { get; init; } = "";

    /// <inheritdoc cref="NodeService.Proxy"/>
    [JsonField(OmitEmpty = true)]
    public AgentServiceProxy? Proxy { get; init; }

    /// <inheritdoc cref="NodeService.Connect"/>
    [JsonField(OmitEmpty = true)]
    public ServiceConnect? Connect { get; init; }

    /// <inheritdoc cref="Node.PeerName"/>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>The datacenter of the agent.</summary>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="NodeService.Locality"/>
    [JsonField(OmitEmpty = true)]
    public Locality? Locality { get; init; }
}
