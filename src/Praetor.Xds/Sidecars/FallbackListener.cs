using Praetor.Foundation.Text;
using Praetor.Xds.EnvoyExtensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Renders a public listener from the inputs of the last one that a proxy has accepted, and from the current intentions. The
/// node has no value if the result equals the listener that the proxy rejects.
/// </summary>
/// <param name="Proxy">The sidecar's current registration.</param>
/// <param name="Source">The listeners that the proxy has accepted and rejected.</param>
internal sealed record FallbackListener(ProxyRegistration Proxy, FallbackSource Source) : Derived<XdsResource>
{
    public override string Subject => $"the last accepted listener of {GoQuote.Quote(Proxy.Service.ID)}";

    /// <summary>The intentions and the extensions have their own size limits.</summary>
    public override long BytesMax => 2 * ProxyBytesMax;

    protected override XdsResource? Render(RenderContext context)
    {
        if (Source.Accepted.Inputs is not { } accepted)
        {
            return null;
        }

        // The permissive chain bypasses the intentions, so it stays only as long as the proxy is permissive.
        var inputs = accepted with
        {
            IsPermissive = accepted.IsPermissive && PublicListener.IsPermissive(Proxy.Service.Proxy),
        };

        // If only the intentions differ, the likely cause is a JWT provider, such as a missing key file. The accepted providers
        // then stay, and the intentions deny the requests that need any other provider.
        PublicListenerInputs[] candidates = Source.KeepsProviders
            ? [inputs]
            : [inputs with { Providers = null }, inputs];
        return candidates.Select(it => Build(context, it)).FirstOrDefault(it => it?.Version != Source.Rejected.Version);
    }

    private XdsResource? Build(RenderContext context, PublicListenerInputs inputs)
    {
        var resources = new ResourceSet(context.Budget) { TrafficKey = TrafficKey.Inbound };
        return new PublicListener(context, inputs, Proxy.Identity).TryAddTo(resources)
            ? ExtensionPass.Repeat(context, inputs, resources).PublicListener
            : null;
    }
}
