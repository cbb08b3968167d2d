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
    /// Reads the file in <c>kubeconfig</c> or the files in <c>KUBECONFIG</c>, or else <c>~/.kube/config</c>, or else the account
    /// of the pod in which the agent runs.
    /// </summary>
    /// <exception cref="AutoJoinException">There is neither, or a file cannot be used.</exception>
    internal static KubernetesAccess Find(JoinQuery query, Func<string, string?> environment)
    {
        string[] files = query.Value("kubeconfig") is { Length: > 0 } given
            ? [given]
            : (environment("KUBECONFIG") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        if (files.Length == 0 && environment("HOME") is { Length: > 0 } home && File.Exists($"{home}/.kube/config"))
        {
            files = [$"{home}/.kube/config"];
        }

        try
        {
            return files.Length > 0 ? FromFiles(files) : FromPod(environment);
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
    /// Merges the files as <c>kubectl</c> does: the first file that has a name wins, and a missing file in a list is
    /// skipped.
    /// </summary>
    private static KubernetesAccess FromFiles(string[] files)
    {
        var configs = files
            .Where(file => files.Length == 1 || File.Exists(HostPath.ResolveIfPossible(file)))
            .Select(static file => (File: file, Config: Load(file)))
            .ToList();
        var current = configs
            .Select(static it => it.Config.CurrentContext)
            .FirstOrDefault(static it => it is { Length: > 0 });
        // An empty item of a list gives null.
        var context = FindFirst(config =>
            config.Contexts?.FirstOrDefault(it => it?.Name == current)?.ContextDetails
        ).Item;
        var (cluster, clusterFile) = FindFirst(config =>
            config.Clusters?.FirstOrDefault(it => it?.Name == context?.Cluster)?.ClusterEndpoint
        );
        var (user, userFile) = FindFirst(config =>
            config.Users?.FirstOrDefault(it => it?.Name == context?.User)?.UserCredentials
        );
        user ??= new UserCredentials();
        // As in Consul, a server without a scheme uses HTTP. The token is left out, because it would be readable.
        var hasScheme = cluster?.Server?.Contains("://", StringComparison.Ordinal) == true;
        var address = (hasScheme ? "" : "http://") + cluster?.Server;
        if (cluster is null || !Uri.TryCreate(address, UriKind.Absolute, out var server))
        {
            throw new AutoJoinException(
                $"discover-k8s: {string.Join(Path.PathSeparator, files)} names no server for its current context"
            );
        }

        var ca = ReadPem(cluster.CertificateAuthorityData, cluster.CertificateAuthority, clusterFile);
        var certificate = ReadPem(user.ClientCertificateData, user.ClientCertificate, userFile);
        var tls = new TlsClient
        {
            Trust = ca is null ? CertificateTrust.Machine : ParseTrust(ca),
            Certificate = certificate is null
                ? null
                : OwnCertificate.FromPem(certificate, ReadPem(user.ClientKeyData, user.ClientKey, userFile) ?? ""),
        };
        return new KubernetesAccess(server, tls, hasScheme ? user.Token ?? "" : "");

        (T? Item, string? File) FindFirst<T>(Func<K8SConfiguration, T?> find)
            where T : class =>
            configs.Select(it => (Item: find(it.Config), it.File)).FirstOrDefault(static it => it.Item is not null);

        // A relative path starts at the directory of the kubeconfig that contains it.
        static string? ReadPem(string? base64, string? path, string? file) =>
            base64 is { Length: > 0 } ? Encoding.ASCII.GetString(Convert.FromBase64String(base64))
            : path is { Length: > 0 } ? HostFile.ReadAllText(Path.Combine(Path.GetDirectoryName(file) ?? "", path))
            : null;
    }

    /// <summary>
    /// The library only parses the file: its own configuration would decide which certificates are trusted, and run
    /// programs.
    /// </summary>
    private static K8SConfiguration Load(string file)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(HostFile.ReadAllText(file)));
        try
        {
            // An empty file gives null.
            return KubernetesClientConfiguration.LoadKubeConfig(stream) ?? new K8SConfiguration();
        }
        catch (YamlException malformed)
        {
            // The parser's message may quote a secret.
            throw new AutoJoinException($"discover-k8s: {file} is malformed in line {malformed.Start.Line}");
        }
    }

    private static CertificateTrust ParseTrust(string pem) =>
        CertificateTrust.FromPem(pem)
        ?? throw new CryptographicException("the cluster's CA has no certificate in PEM form");
}
