using System.Text;
using Praetor.Platform.AutoJoin;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>What operators write to name a provider, and what providers return, broken.</summary>
public sealed class JoinFuzzTests : IDisposable
{
    private const string Token = """{"access_token":"T"}""";

    private readonly string _kubeconfig = Path.GetTempFileName();

    [Fact]
    [FuzzTarget(typeof(JoinQuery))]
    public void Decoder_survives_broken_entries() =>
        DecoderFuzz.RunTexts(
            [
                "provider=aws tag_key=consul tag_value=\"a b\"",
                "provider=k8s label_selector=\"app=\\\"x\\\"\" host_network=true",
            ],
            static text =>
            {
                try
                {
                    return JoinQuery.Parse(text).Provider.Length > 0;
                }
                catch (AutoJoinException)
                {
                    return false;
                }
            }
        );

    /// <summary>The first byte says which provider responds, so that the bytes of a failure say all.</summary>
    [Fact]
    [FuzzTarget(typeof(AzureInterfaces))]
    [FuzzTarget(typeof(GoogleInstances))]
    [FuzzTarget(typeof(KubernetesPods))]
    public void Decoder_survives_broken_responses_of_providers()
    {
        File.WriteAllText(
            _kubeconfig,
            """
            {"current-context":"c","contexts":[{"name":"c","context":{"cluster":"k","user":"u"}}],
             "clusters":[{"name":"k","cluster":{"server":"https://api:6443"}}],"users":[{"name":"u","user":{"token":"T"}}]}
            """
        );
        (string Entry, string Response)[] providers =
        [
            (
                "provider=azure-with-token subscription_id=s tag_name=a tag_value=b",
                """
                {"value":[{"tags":{"a":"b"},"properties":{"ipConfigurations":[{"properties":{"privateIPAddress":"10.0.0.1"}}]}}],"nextLink":""}
                """
            ),
            (
                "provider=gce project_name=p tag_value=a",
                """
                {"items":{"zones/z":{"instances":[{"tags":{"items":["a"]},"networkInterfaces":[{"networkIP":"10.0.0.1"}]}]}},"nextPageToken":""}
                """
            ),
            (
                $"provider=k8s kubeconfig={_kubeconfig}",
                """
                {"items":[{"metadata":{"annotations":{"consul.hashicorp.com/auto-join-port":"serf"}},"spec":{"containers":[{"ports":
                [{"name":"serf","containerPort":9301,"hostPort":19301}]}]},"status":{"phase":"Running","podIP":"10.1.0.2"}}]}
                """
            ),
        ];
        DecoderFuzz.RunStreams<AutoJoinException>(
            [.. providers.Select(static (it, i) => (byte[])[(byte)i, .. Encoding.UTF8.GetBytes(it.Response)])],
            async bytes =>
            {
                using var cloud = new RecordedCloud(
                    new Dictionary<string, string>
                    {
                        [""] = Encoding.UTF8.GetString(bytes.AsSpan(Math.Min(1, bytes.Length))),
                        ["http://metadata.google.internal/"] = Token,
                    }
                );
                // With a given token: Azure's library would take most of the time.
                using var network = new HttpMessageInvoker(cloud, disposeHandler: false);
                var azure = new AzureInterfaces(new CloudApi(network), static (_, _, _) => Task.FromResult("T"));
                await JoinProvidersTests.FindAsync(
                    cloud,
                    providers[bytes.FirstOrDefault() % providers.Length].Entry,
                    ("azure-with-token", azure)
                );
            },
            // A page that names itself as the next one is read a hundred times.
            bytesAllowed: 8 * 1024 * 1024
        );
    }

    public void Dispose() => File.Delete(_kubeconfig);
}
