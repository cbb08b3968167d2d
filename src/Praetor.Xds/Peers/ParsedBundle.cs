using Praetor.Foundation.Text;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Peers;

/// <summary>
/// Parses the root certificates of a peer, once for all proxies. The result has no root certificates if any of them is malformed.
/// </summary>
internal sealed record ParsedBundle(PeerBundle Bundle) : Derived<PeerBundle>
{
    public override string Subject => $"the root certificates of the peer {GoQuote.Quote(Bundle.Peer)}";

    public override bool IsCommon => true;

    public static PeerBundle Read(RenderContext context, PeerBundle bundle) =>
        context.Read(new ParsedBundle(bundle)) ?? bundle with { Roots = [] };

    protected override PeerBundle? Render(RenderContext context)
    {
        string[] roots = [.. Bundle.Roots.Select(CertificatePem.Normalize).OfType<string>()];
        return Bundle with { Roots = roots.Length == Bundle.Roots.Count ? roots : [] };
    }
}
