using System.Text;
using Praetor.Certificates.Trust;
using Praetor.Platform.AutoJoin;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>What is taken from a kubeconfig.</summary>
public sealed class KubernetesAccessTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-kubeconfig-");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Yaml_gives_the_current_context_with_certificates_in_it_or_beside_it(bool isEmbedded)
    {
        using var ca = TestCA.Root();
        var (certificate, key) = ca.Issue("agent");
        string Member(string name, string pem)
        {
            File.WriteAllText(Path.Combine(_directory.FullName, name), pem);
            return isEmbedded
                ? $"{name}-data: {Convert.ToBase64String(Encoding.ASCII.GetBytes(pem))}"
                : $"{name}: {name}";
        }

        var access = Find(
            $$"""
            apiVersion: v1
            kind: Config
            preferences: {}
            current-context: c
            contexts:
            - name: other
              context: {cluster: other, user: other}
            - name: c
              context: {cluster: k, user: u}
            clusters:
            - name: other
              cluster: {server: "https://other"}
            - name: k
              cluster:
                server: https://api:6443
                {{Member("certificate-authority", ca.Pem)}}
                extensions:
                - name: cluster_info
                  extension: {provider: minikube}
            users:
            - name: other
              user:
                exec:
                  command: aws
                  args: [eks, get-token]
                  env: null
                  interactiveMode: IfAvailable
                  provideClusterInfo: false
            - name: u
              user:
                token: T
                {{Member("client-certificate", certificate)}}
                {{Member("client-key", key)}}
            """
        );

        Assert.Equal((new Uri("https://api:6443"), "T"), (access.Server, access.Token));
        Assert.NotNull(access.Tls.Trust);
        Assert.NotSame(CertificateTrust.Machine, access.Tls.Trust);
        Assert.NotNull(access.Tls.Certificate);
    }

    [Theory]
    [InlineData("", "names no server for its current context")]
    [InlineData("contexts: [null]\nclusters: [null]\nusers: null", "names no server for its current context")]
    [InlineData("kind: Config\nusers: secret", "is malformed in line 2")]
    [InlineData("clusters:\n- cluster: {insecure-skip-tls-verify: secret}", "is malformed in line 2")]
    [InlineData("users: [{name: u", "is malformed in line 2")]
    public void Unusable_file_is_rejected_without_quoting_it(string text, string reason)
    {
        var rejected = Assert.Throws<AutoJoinException>(() => Find(text));

        Assert.EndsWith($"config {reason}", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Server_without_a_scheme_uses_HTTP_and_gets_no_token()
    {
        var access = Find(
            """
            current-context: c
            contexts: [{name: c, context: {cluster: k, user: u}}]
            clusters: [{name: k, cluster: {server: "localhost:9000"}}]
            users: [{name: u, user: {token: T}}]
            """
        );

        Assert.Equal((new Uri("http://localhost:9000"), ""), (access.Server, access.Token));
    }

    /// <summary>Bug: a list in <c>KUBECONFIG</c> was read as one path.</summary>
    [Fact]
    public void Files_of_a_list_are_merged_and_the_first_name_wins()
    {
        string[] files = [.. "missing first second".Split(' ').Select(it => Path.Combine(_directory.FullName, it))];
        File.WriteAllText(files[1], "{current-context: c, users: [{name: u, user: {token: first}}]}");
        File.WriteAllText(
            files[2],
            """
            current-context: other
            contexts: [{name: c, context: {cluster: k, user: u}}]
            clusters: [{name: k, cluster: {server: "https://api"}}]
            users: [{name: u, user: {token: second}}]
            """
        );

        var access = KubernetesAccess.Find(
            JoinQuery.Parse("provider=k8s"),
            _ => string.Join(Path.PathSeparator, files)
        );

        Assert.Equal((new Uri("https://api"), "first"), (access.Server, access.Token));
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private KubernetesAccess Find(string text)
    {
        var file = Path.Combine(_directory.FullName, "config");
        File.WriteAllText(file, text);
        return KubernetesAccess.Find(JoinQuery.Parse("provider=k8s"), _ => file);
    }
}
