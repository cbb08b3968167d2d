using System.Security.Cryptography;
using System.Text;
using k8s;
using k8s.KubeConfigModels;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Files;
using YamlDotNet.Core;

namespace Praetor.Platform.AutoJoin;

/// <summary>The address and the credentials for a Kubernetes API server.</summary>
/// <param name="Server">Its address.</param>
/// <param name="Tls">The trusted CA certificates and the client certificate.</param>
/// <param name="Token">A bearer token; empty for none.</param>
internal sealed record KubernetesAccess(Uri Server, TlsClient Tls, string Token)
{
    // https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/
    private const string AccountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount";

    /// <summary>
    /// Reads the file that <c>kubeconfig</c> or the environment names, or else <c>~/.kube/config</c>, or else the account
    /// of the pod in which the agent runs.
    /// </summary>
    /// <exception cref="AutoJoinException">There is neither, or a file cannot be used.</exception>
    internal static KubernetesAccess Find(JoinQuery query, Func<string, string?> environment)
    {
        var file = query.Value("kubeconfig") is { Length: > 0 } given ? given : environment("KUBECONFIG") ?? "";
        if (file.Length == 0 && environment("HOME") is { Length: > 0 } home && File.Exists($"{home}/.kube/config"))
        {
            file = $"{home}/.kube/config";
        }

        try
        {
            return file.Length > 0 ? FromFile(file) : FromPod(environment);
        }
        catch (YamlException malformed)
        {
            // The parser's message may quote a secret.
            throw new AutoJoinException($"discover-k8s: {file} is malformed in line {malformed.Start.Line}");
        }
        catch (Exception failure)
            when (failure
                    is UnauthorizedAccessException
                        or CryptographicException
                        or FormatException
                        or ArgumentException
                || failure is IOException and not AutoJoinException
            )
        {
            throw new AutoJoinException($"discover-k8s: {failure.Message}", failure);
        }
    }

    private static KubernetesAccess FromPod(Func<string, string?> environment)
    {
        var host = environment("KUBERNETES_SERVICE_HOST");
        var port = environment("KUBERNETES_SERVICE_PORT");
        if (string.IsNullOrEmpty(host) || string.IsNullOrEmpty(port))
        {
            throw new AutoJoinException("discover-k8s: no kubeconfig is given, and the agent does not run in a pod");
        }

        var tls = new TlsClient { Trust = ParseTrust(HostFile.ReadAllText(AccountDirectory + "/ca.crt")) };
        var server = new UriBuilder(
            Uri.UriSchemeHttps,
            host,
            int.Parse(port, System.Globalization.CultureInfo.InvariantCulture)
        ).Uri;
        return new KubernetesAccess(server, tls, HostFile.ReadAllText(AccountDirectory + "/token").Trim());
    }

    /// <summary>
    /// The library only parses the file: its own configuration would decide which certificates are trusted, and run
    /// programs.
    /// </summary>
    private static KubernetesAccess FromFile(string file)
    {
        using var stream = new MemoryStream(HostFile.ReadAllBytes(file));
        // An empty file gives null, and so does an empty item of a list.
        var config = KubernetesClientConfiguration.LoadKubeConfig(stream) ?? new K8SConfiguration();
        var context = config.Contexts?.FirstOrDefault(it => it?.Name == config.CurrentContext)?.ContextDetails;
        var cluster = config.Clusters?.FirstOrDefault(it => it?.Name == context?.Cluster)?.ClusterEndpoint;
        var user =
            config.Users?.FirstOrDefault(it => it?.Name == context?.User)?.UserCredentials ?? new UserCredentials();
        // As in Consul, a server without a scheme uses HTTP. The token is left out, because it would be readable.
        var hasScheme = cluster?.Server?.Contains("://", StringComparison.Ordinal) == true;
        var address = (hasScheme ? "" : "http://") + cluster?.Server;
        if (cluster is null || !Uri.TryCreate(address, UriKind.Absolute, out var server))
        {
            throw new AutoJoinException($"discover-k8s: {file} names no server for its current context");
        }

        var ca = ReadPem(cluster.CertificateAuthorityData, cluster.CertificateAuthority);
        var certificate = ReadPem(user.ClientCertificateData, user.ClientCertificate);
        var tls = new TlsClient
        {
            Trust = ca is null ? CertificateTrust.Machine : ParseTrust(ca),
            Certificate = certificate is null
                ? null
                : OwnCertificate.FromPem(certificate, ReadPem(user.ClientKeyData, user.ClientKey) ?? ""),
        };
        return new KubernetesAccess(server, tls, hasScheme ? user.Token ?? "" : "");

        // A relative path starts at the directory of the kubeconfig.
        string? ReadPem(string? base64, string? path) =>
            base64 is { Length: > 0 } ? Encoding.ASCII.GetString(Convert.FromBase64String(base64))
            : path is { Length: > 0 } ? HostFile.ReadAllText(Path.Combine(Path.GetDirectoryName(file) ?? "", path))
            : null;
    }

    private static CertificateTrust ParseTrust(string pem) =>
        CertificateTrust.FromPem(pem)
        ?? throw new CryptographicException("the cluster's CA has no certificate in PEM form");
}
