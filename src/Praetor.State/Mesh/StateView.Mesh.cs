using Praetor.Mesh.Spiffe;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>The ID of the cluster in the names of the mesh; null without a certificate authority.</summary>
    public string? ClusterId => Schema.CAConfiguration.Find(_view, [])?.Value.ClusterID;

    /// <summary>The public part of the certificate authority's roots.</summary>
    public IndexedCARoots CARoots(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.CARoots);
        watch?.AddKey(this, Schema.CAConfiguration.Tree, []);
        var roots = ListOf(Schema.CARoots.Prefix(_view, [])).ConvertAll(static root => root.Value);
        return new IndexedCARoots
        {
            Index = Math.Max(IndexTable.Max(_view, IndexTable.CARoots), CAConfiguration?.ModifyIndex ?? 0),
            ActiveRootID = roots.Find(static root => root.Active)?.ID ?? "",
            TrustDomain = ClusterId is { } cluster ? SpiffeId.TrustDomainOf(cluster) : "",
            Roots = roots,
        };
    }

    /// <summary>The roots as they are stored, and the index of their last change.</summary>
    public (IReadOnlyList<StoredRecord<CARoot>> Roots, ulong Index) StoredCARoots() =>
        (ListOf(Schema.CARoots.Prefix(_view, [])), IndexTable.Max(_view, IndexTable.CARoots));

    /// <summary>The configuration of the certificate authority, with its secrets; null if there is none.</summary>
    public CAConfiguration? CAConfiguration => Schema.CAConfiguration.Find(_view, [])?.Value;

    /// <summary>The records of the built-in certificate authority, with their keys.</summary>
    public IReadOnlyList<CAProviderState> CAProviderStates =>
        ListOf(Schema.CAProviderStates.Prefix(_view, [])).ConvertAll(static state => state.Value);

    /// <summary>The virtual addresses of one of our own services; null if it has none.</summary>
    public ServiceVirtualIP? VirtualIPs(WatchSet? watch, string service)
    {
        var key = Keys.Of("", service);
        watch?.AddKey(this, Schema.VirtualIPs.Tree, key);
        return Schema.VirtualIPs.Find(_view, key);
    }

    /// <summary>When the services of any gateway changed last.</summary>
    public ulong GatewayServicesIndex(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.GatewayServices);
        return IndexTable.Max(_view, IndexTable.GatewayServices);
    }
}
