using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Server.Peerings;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Produces the resources that one stream must send to its peer. A change marks a resource as due, but the resource is
/// read only when it is sent. A slow peer therefore gets the newest content, and causes no backlog. The stream's writer
/// loop owns this object.
/// </summary>
/// <param name="datacenter">The local datacenter.</param>
/// <param name="peer">This cluster's name for the peer.</param>
/// <param name="post">Schedules an action on the writer loop. Called from any thread.</param>
internal sealed class ExportFeed(string datacenter, string peer, Action<Action> post) : IDisposable
{
    private readonly Subject _list = new(ResourceUrls.Names, "exported-service-list");
    private readonly Subject _roots = new(ResourceUrls.Roots, "roots");
    private readonly Subject _addresses = new(ResourceUrls.Addresses, "server-addrs");
    private readonly SortedDictionary<string, Subject> _services = new(StringComparer.Ordinal);
    private readonly Queue<Subject> _due = [];
    private ExportPlan? _plan;

    /// <summary>
    /// Starts sending a resource type. As in Consul, a subscription to service instances also sends the list of
    /// exported services.
    /// </summary>
    public void Subscribe(string url) =>
        MakeDue(
            url switch
            {
                ResourceUrls.Instances => _list,
                ResourceUrls.Roots => _roots,
                ResourceUrls.Addresses => _addresses,
                _ => null,
            }
        );

    /// <summary>The next resource that differs from what was last sent under its ID; null if none is due.</summary>
    public PeerResponse? Next(StateView view)
    {
        // Check the plan now, because its watch fires later. Instances must not be read for an export that was removed.
        if (_due.Count > 0 && _plan?.HoldsIn(view) == false && BuildResponse(_list, view) is { } list)
        {
            return list;
        }

        while (_due.TryDequeue(out var subject))
        {
            subject.IsDue = false;
            if (BuildResponse(subject, view) is { } response)
            {
                return response;
            }
        }

        return null;
    }

    public void Dispose()
    {
        foreach (var subject in _services.Values.Concat([_list, _roots, _addresses]))
        {
            subject.Watch?.Dispose();
        }
    }

    private void MakeDue(Subject? subject)
    {
        if (subject is { IsDue: false })
        {
            subject.IsDue = true;
            _due.Enqueue(subject);
        }
    }

    private PeerResponse? BuildResponse(Subject subject, StateView view)
    {
        subject.Watch?.Dispose();
        var watch = subject.Watch = new WatchSet();
        var resource = ReadResource(subject, view, watch);
        watch.Changed.GetAwaiter().OnCompleted(() => post(() => MakeDue(subject.Watch == watch ? subject : null)));
        if (resource is null || AreSame(subject.Sent, resource))
        {
            return null;
        }

        subject.Sent = resource;
        return new PeerResponse
        {
            Url = subject.Url,
            Id = subject.Id,
            Resource = resource,
        };
    }

    private PeerResource? ReadResource(Subject subject, StateView view, WatchSet watch)
    {
        if (subject == _list)
        {
            return Replan(view, watch);
        }

        if (subject == _roots)
        {
            return ReadRoots(view, watch);
        }

        if (subject == _addresses)
        {
            return ReadAddresses(view, watch);
        }

        return ReadInstances(subject, view, watch);
    }

    private NamesResource Replan(StateView view, WatchSet watch)
    {
        var (before, plan) = (_plan, _plan = new ExportPlan(view, watch, datacenter, peer));
        var list = new NamesResource(plan.Names);
        var isSent = !AreSame(_list.Sent, list);
        foreach (var subject in _services.Values)
        {
            // The importer removes everything that the list does not cover.
            if (isSent && !ExportedInstances.IsKeptBy(plan.Listed, subject.Id))
            {
                subject.Sent = null;
            }

            MakeDue(subject.Sent is null || ExportedInstances.FindDestination(subject.Id) is not null ? subject : null);
        }

        // An earlier stream may have sent proxies for a service that has since left the mesh. Resend these resources,
        // because the list of exported services alone would not remove them.
        var earlier = before is null ? plan.Names.Select(static name => name + ExportedInstances.ProxySuffix) : [];
        foreach (var id in plan.Names.Concat(plan.ProxyIds).Concat(earlier))
        {
            if (!_services.ContainsKey(NameCase.Lower(id)))
            {
                MakeDue(_services[NameCase.Lower(id)] = new Subject(ResourceUrls.Instances, id));
            }
        }

        return list;
    }

    /// <summary>
    /// Returns the instances to send. A resource that is no longer exported is dropped from the feed. It is sent once
    /// with no instances, unless the list of exported services has already removed it.
    /// </summary>
    private InstancesResource? ReadInstances(Subject subject, StateView view, WatchSet watch)
    {
        if (_plan?.ReadInstances(subject.Id, view, watch) is { } instances)
        {
            return new(instances);
        }

        _services.Remove(NameCase.Lower(subject.Id));
        var isStored = subject.Sent is not null || ExportedInstances.IsKeptBy(_plan!.Listed, subject.Id); // A plan has made the subject.
        return isStored ? new([]) : null;
    }

    private static RootsResource? ReadRoots(StateView view, WatchSet watch) =>
        view.CARoots(watch) is { Roots: { Count: > 0 } roots, TrustDomain: { Length: > 0 } domain }
            ? new(
                new PeeringTrustBundle
                {
                    TrustDomain = domain,
                    RootPems = { roots.Select(static root => root.RootCert.TrimEnd('\n') + "\n") },
                }
            )
            : null;

    /// <summary>Never returns an empty list, because the dialer could then not reconnect.</summary>
    private static AddressesResource? ReadAddresses(StateView view, WatchSet watch)
    {
        var addresses = PeerAddresses.AreThroughGateways(view, watch)
            ? PeerAddresses.ListGateways(view, watch)
            : [.. PeerAddresses.ListServers(view, watch).Select(static it => it.Address)];
        return addresses.Count > 0 ? new(addresses) : null;
    }

    private static bool AreSame(PeerResource? sent, PeerResource present) =>
        (sent, present) switch
        {
            (InstancesResource a, InstancesResource b) => ContentEquality.Lists(a.Instances, b.Instances, AreSame),
            (NamesResource a, NamesResource b) => a.Names.SequenceEqual(b.Names, StringComparer.Ordinal),
            (AddressesResource a, AddressesResource b) => a.Addresses.SequenceEqual(
                b.Addresses,
                StringComparer.Ordinal
            ),
            _ => sent == present,
        };

    /// <summary>
    /// Also compares the indexes, because a change that was undone may have reached the peer with another service. The
    /// peer has then replaced the instance or its node, and needs them again.
    /// </summary>
    private static bool AreSame(CheckServiceNode sent, CheckServiceNode present) =>
        sent.SameContent(present)
        && sent.Service?.ModifyIndex == present.Service?.ModifyIndex
        && sent.Node?.ModifyIndex == present.Node?.ModifyIndex;

    private sealed class Subject(string url, string id)
    {
        public string Url => url;

        public string Id => id;

        public bool IsDue { get; set; }

        /// <summary>The watch from the last read of the resource.</summary>
        public WatchSet? Watch { get; set; }

        /// <summary>
        /// The version that the peer holds, or null if the peer holds nothing or its version is unknown.
        /// </summary>
        public PeerResource? Sent { get; set; }
    }
}
