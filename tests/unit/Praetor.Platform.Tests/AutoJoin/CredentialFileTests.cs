using System.Text;
using Praetor.Platform.AutoJoin;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>
/// Goal: cloud auto-join reads a file in the same way however it was saved. Method: the test compares the credentials
/// that a mock receives, so no request leaves the process. In the table, <c>'</c> stands for a double quote.
/// </summary>
public sealed class CredentialFileTests : IDisposable
{
    private const string Aws = "provider=aws endpoint=http://ec2.test region=eu-west-1 tag_key=a tag_value=b";
    private const string Profile = "[default]\naws_access_key_id = hush\naws_secret_access_key = s\n";

    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("praetor-credentials-");

    [Theory]
    [InlineData(Aws, "AWS_SHARED_CREDENTIALS_FILE", Profile, "Credential=hush/")]
    [InlineData(Aws, "AWS_CONFIG_FILE", Profile, "Credential=hush/")]
    [InlineData(
        "provider=gce endpoint=http://gce.test project_name=p tag_value=a",
        "GOOGLE_APPLICATION_CREDENTIALS",
        "{'type': 'authorized_user',\n'token_uri': 'https://oauth.test/',\n'refresh_token': 'hüsh'}\n",
        "refresh_token=h%C3%BCsh"
    )]
    [InlineData(
        "provider=k8s",
        "KUBECONFIG",
        "current-context: ä\ncontexts: [{name: ä, context: {cluster: k, user: u}}]\n"
            + "clusters: [{name: k, cluster: {server: 'https://k8s.test'}}]\nusers:\n- name: u\n  user:\n    token: hush\n",
        "Bearer hush"
    )]
    public async Task Provider_reads_every_form_of_a_file_alike_and_rejects_invalid_bytes(
        string entry,
        string variable,
        string text,
        string expected
    )
    {
        text = text.Replace('\'', '"');
        byte[][] forms =
        [
            Encoding.UTF8.GetBytes(text),
            [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(text)],
            [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(text)],
            Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\r\n")),
        ];
        foreach (var form in forms)
        {
            Assert.Contains(expected, await SendAsync(entry, variable, form), StringComparison.Ordinal);
        }

        var failure = await Assert.ThrowsAsync<AutoJoinException>(() =>
            SendAsync(entry, variable, [.. forms[0], 0xe4])
        );
        Assert.Contains(
            "saved: the text is not valid UTF-8. Save it as UTF-8",
            failure.Message,
            StringComparison.Ordinal
        );
    }

    public void Dispose() => _home.Delete(recursive: true);

    /// <summary>Returns the <c>Authorization</c> headers and the bodies of all requests.</summary>
    private async Task<string> SendAsync(string entry, string variable, byte[] content)
    {
        var environment = new Dictionary<string, string>
        {
            ["HOME"] = _home.FullName,
            ["AWS_EC2_METADATA_SERVICE_ENDPOINT"] = "http://metadata.test/",
            ["GCE_METADATA_HOST"] = "metadata.test",
            [variable] = Path.Combine(_home.FullName, "saved"),
        };
        await File.WriteAllBytesAsync(environment[variable], content, TestContext.Current.CancellationToken);
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                ["http://ec2.test/"] = "<R><reservationSet></reservationSet></R>",
                ["https://oauth.test/"] = """{"access_token":"T"}""",
                ["http://gce.test/"] = "{}",
                ["https://k8s.test/"] = """{"items":[]}""",
            }
        );
        using var network = new HttpMessageInvoker(cloud, disposeHandler: false);
        var seams = new AutoJoinSeams(
            network,
            _ => new HttpMessageInvoker(cloud, disposeHandler: false),
            environment.GetValueOrDefault,
            TimeProvider.System
        );
        await new JoinProviders(seams).FindAsync(entry, TestContext.Current.CancellationToken);
        return string.Join('\n', cloud.Authorizations.Concat(cloud.Bodies));
    }
}
