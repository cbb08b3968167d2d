using Envoy.Config.Listener.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Configures TLS for one port of an API gateway. The port uses TLS if any of its listeners names a certificate.
/// </summary>
/// <remarks>
/// A single certificate serves all clients. With several, each host name goes to the first inline certificate that has
/// it. Certificates in files serve all other clients, because only the proxy can read their names. Without such files,
/// the gateway's leaf certificate serves the other clients.
/// </remarks>
internal sealed class ApiCertificates(
    RenderContext context,
    Frontend frontend,
    IReadOnlyList<ApiGatewayListener> listeners
)
{
    private readonly TlsContexts _contexts = new(frontend.Gateway.Style.CertificateForm, frontend.Resources);
    private readonly ApiGatewayTls _settings = listeners
        .Select(static it => it.Tls)
        .FirstOrDefault(static it => it.Certificates?.Count > 0, ApiGatewayTls.Empty);

    /// <summary>
    /// Returns filter chains that have TLS settings but no filters yet, each with the name of its certificate. The list
    /// is empty for a port without TLS.
    /// </summary>
    /// <exception cref="RenderException">
    /// A certificate is missing. The port must not fall back to plaintext.
    /// </exception>
    public List<(string Certificate, FilterChain Chain)> Chains()
    {
        var named = listeners
            .SelectMany(static it => it.Tls.Certificates ?? [])
            .DistinctBy(static it => (it.Kind, it.Name))
            .ToList();
        var byKind = named.ToLookup(static it => it.Kind == ConfigEntryKinds.FileSystemCertificate);
        var inline = byKind[false]
            .Select(it => EntriesQuery.One<InlineCertificate>(context, it.Kind, it.Name))
            .ToList();
        var files = byKind[true]
            .Select(it => EntriesQuery.One<FileSystemCertificate>(context, it.Kind, it.Name))
            .ToList();
        if (inline.Contains(null) || files.Contains(null))
        {
            throw new RenderException("a certificate does not exist, or the token may not read it");
        }

        return named switch
        {
            [] => [],
            [var only] =>
            [
                (only.Name, BuildChain(inline is [{ } entry] ? CreateContext(entry) : CreateContext(files))),
            ],
            _ =>
            [
                .. ByName(inline),
                ("default", BuildChain(files.Count > 0 ? CreateContext(files) : BuildLeafContext())),
            ],
        };
    }

    private IEnumerable<(string Certificate, FilterChain Chain)> ByName(List<InlineCertificate?> certificates)
    {
        var claimed = new HashSet<string>(NameCase.Comparer);
        foreach (var certificate in certificates.OfType<InlineCertificate>())
        {
            if (
                certificate.Hosts().Where(ServerNames.CanBeMatched).Where(claimed.Add).ToList()
                is not { Count: > 0 } names
            )
            {
                context.Note(
                    $"the certificate {GoQuote.Quote(certificate.Name)} is not served, because earlier certificates cover all of its host names"
                );
                continue;
            }

            var chain = BuildChain(CreateContext(certificate));
            chain.FilterChainMatch = new FilterChainMatch { ServerNames = { names } };
            yield return (certificate.Name, chain);
        }
    }

    private CommonTlsContext CreateContext(InlineCertificate certificate)
    {
        var served = new[] { frontend.Resources.Certificate, certificate.Validity() };
        frontend.Resources.Certificate = served.MinBy(static it => it?.NotAfter);
        var common = new CommonTlsContext { TlsParams = Parameters() };
        _contexts.Present(
            common,
            new InlineCertificateSecret(certificate.Name),
            InlineCertificateSecret.ToContent(certificate)
        );
        return common;
    }

    private CommonTlsContext CreateContext(List<FileSystemCertificate?> certificates)
    {
        var common = new CommonTlsContext { TlsParams = Parameters() };
        foreach (var it in certificates.OfType<FileSystemCertificate>())
        {
            _contexts.Present(common, new FileCertificateSecret(it.Name), FileCertificateSecret.ToContent(it));
        }

        return common;
    }

    private CommonTlsContext BuildLeafContext() =>
        MeshIdentity
            .Find(context, frontend.Gateway.Name, frontend.Gateway.Style.CertificateForm)
            ?.BuildFrontContext(frontend.Resources, Parameters())
        ?? throw new RenderException("the gateway has no leaf certificate");

    private TlsParameters Parameters() =>
        MeshIdentity.BuildParameters(_settings.MinVersion, _settings.MaxVersion, _settings.CipherSuites);

    private FilterChain BuildChain(CommonTlsContext common) =>
        new() { TransportSocket = MeshIdentity.Accepting(common, listeners[0].Protocol, requiresCertificate: false) };
}
