using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Sidecars;

/// <summary>The addresses by which applications call the instances of a service.</summary>
/// <param name="Virtual">The virtual IPs of the whole service.</param>
/// <param name="Direct">The addresses of the instances that may be dialed directly.</param>
internal sealed record Addresses(IReadOnlyList<string> Virtual, IReadOnlyList<string> Direct);

/// <summary>
/// Extracts the addresses from the instances. A change of health leaves the addresses equal, so it renders no listener.
/// </summary>
internal sealed record ClaimedAddresses(InstancesQuery Query) : Derived<Addresses>
{
    // The approximate size of one address in each downstream listener.
    private const long BytesPerAddress = 48;

    /// <summary>Whether a config entry lets applications dial all instances directly.</summary>
    public bool AreAllDirect { get; init; }

    public override string Subject => Query.Subject;

    public override bool IsCommon => Query.IsCommon;

    protected override Addresses? Render(RenderContext context)
    {
        if (context.Read(Query)?.All is not { } all)
        {
            return null;
        }

        var addresses = new Addresses(
            Sorted(all.SelectMany(static it => (string[])[it.VirtualIP, it.PlatformIP])),
            Sorted(all.Where(it => AreAllDirect || it.IsDialedDirectly).Select(static it => it.Host))
        );
        context.Budget.Charge(BytesPerAddress * (addresses.Virtual.Count + addresses.Direct.Count));
        return addresses;
    }

    protected override bool IsSameValue(Addresses before, Addresses after) =>
        before.Virtual.SequenceEqual(after.Virtual) && before.Direct.SequenceEqual(after.Direct);

    private static string[] Sorted(IEnumerable<string> addresses) =>
        [.. addresses.Where(static it => it.Length > 0).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}

/// <summary>The instances of one target of a chain that applications may dial directly.</summary>
/// <param name="Service">The target's service.</param>
/// <param name="Addresses">The addresses of the instances.</param>
/// <param name="Cluster">The passthrough cluster for the instances.</param>
internal sealed record DirectTarget(string Service, IReadOnlyList<string> Addresses, ResourceSet Cluster);

/// <summary>Finds the targets of a discovery chain in this datacenter whose instances may be dialed directly.</summary>
internal sealed record DirectTargets(ChainQuery Chain, string Caller, CertificateForm CertificateForm)
    : Derived<IReadOnlyList<DirectTarget>>
{
    // This charge makes a chain with thousands of targets fail before their instances are queried.
    private const long BytesPerTarget = 4 * 1024;

    public override string Subject => $"the addresses of {GoQuote.Quote(Chain.Service)}";

    public override long TextLength => Chain.TextLength;

    protected override IReadOnlyList<DirectTarget>? Render(RenderContext context)
    {
        if (context.Read(Chain) is not { Targets: { Count: > 0 } targets })
        {
            return null;
        }

        context.Budget.Charge((targets.Count - 1) * BytesPerTarget);
        var local = targets
            .Values.Where(it =>
                it is { Peer: "", External: false } && it.Datacenter == context.AgentSettings.Datacenter
            )
            .OrderBy(static it => it.ID, StringComparer.Ordinal)
            .DistinctBy(static it => it.Service, StringComparer.Ordinal);

        // An application that dials an address has chosen the instance itself, so subsets do not apply.
        return
        [
            .. from target in local
            let claimed = context.Read(
                new ClaimedAddresses(new MeshInstancesQuery(target.Service, Datacenter: "", Filter: ""))
                {
                    AreAllDirect = target.TransparentProxy.DialedDirectly,
                }
            )
            where claimed is { Direct.Count: > 0 }
            let cluster = BuildDirectCluster(context, target)
            where cluster is not null
            select new DirectTarget(target.Service, claimed.Direct, cluster),
        ];
    }

    private ResourceSet? BuildDirectCluster(RenderContext context, ChainTarget target)
    {
        if (MeshIdentity.Find(context, Caller, CertificateForm) is not { } identity)
        {
            return null;
        }

        var resources = new ResourceSet(context.Budget) { TrafficKey = TrafficKey.To(target.Service) };
        var sni = MeshNaming.ServiceSni(target.Service, target.Datacenter, identity.Roots.TrustDomain);
        var tls = identity.Outgoing(resources, sni, identity.GetId(target.Service, target.Datacenter));
        resources.Add(Clusters.ForOriginalDestination($"passthrough~{sni}", target.ConnectTimeout).Secured(tls));
        return resources;
    }
}
