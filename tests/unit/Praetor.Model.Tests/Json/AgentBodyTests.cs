using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Model.Tests.Json;

/// <summary>
/// The bodies of <c>/v1/agent/service/register</c>, <c>/v1/agent/check/register</c> and
/// <c>/v1/agent/check/update</c>, each member null or of the wrong type.
/// </summary>
public sealed class AgentBodyTests
{
    private const string CheckMembers =
        "Name Notes Status ScriptArgs args script_args HTTP H2PING H2PingUseTLS h2ping_use_tls Header Method Body "
        + "DisableRedirects TCP TCPUseTLS tcp_use_tls UDP Interval AliasNode AliasService DockerContainerID "
        + "docker_container_id Shell GRPC GRPCUseTLS grpc_use_tls OSService TLSServerName tls_server_name TLSSkipVerify "
        + "tls_skip_verify Timeout TTL SuccessBeforePassing FailuresBeforeWarning FailuresBeforeCritical "
        + "DeregisterCriticalServiceAfter deregister_critical_service_after OutputMaxSize ServiceID service_id";

    [Fact]
    public void Null_field_is_read_like_a_missing_one()
    {
        AllNull<ServiceDefinition>(
            "Kind ID Name Tags Address TaggedAddresses tagged_addresses Meta Port SocketPath Check Checks Weights Token "
                + "EnableTagOverride enable_tag_override Locality Proxy Connect"
        );
        AllNull<CheckType>(CheckMembers + " CheckID ProxyHTTP ProxyGRPC");
        AllNull<CheckDefinition>(CheckMembers + " ID Token disable_redirects");
        AllNull<CheckUpdate>("Status Output");
    }

    [Theory]
    [InlineData("CheckID")]
    [InlineData("ProxyHTTP")]
    [InlineData("ProxyGRPC")]
    public void Standalone_check_rejects_the_fields_of_an_embedded_check(string name) =>
        Assert.Equal($"json: unknown field \"{name}\"", Rejection<CheckDefinition>($"{{\"{name}\":\"x\"}}"));

    [Theory]
    [InlineData("ID")]
    [InlineData("Token")]
    [InlineData("disable_redirects")]
    public void Embedded_check_rejects_the_fields_of_a_standalone_check(string name) =>
        Assert.Equal($"json: unknown field \"{name}\"", Rejection<CheckType>($"{{\"{name}\":\"x\"}}"));

    [Theory]
    [InlineData("{\"Port\":\"1\"}", "string", ".Alias.Port", "int")]
    [InlineData("{\"TaggedAddresses\":[]}", "array", ".Alias.TaggedAddresses", "map[string]structs.ServiceAddress")]
    [InlineData("{\"tagged_addresses\":[]}", "array", ".tagged_addresses", "map[string]structs.ServiceAddress")]
    [InlineData("{\"enable_tag_override\":1}", "number", ".enable_tag_override", "bool")]
    public void A_member_of_the_wrong_type_is_named_as_Go_names_it(
        string json,
        string found,
        string path,
        string type
    ) =>
        Assert.Equal(
            $"json: cannot unmarshal {found} into Go struct field {path} of type {type}",
            Rejection<ServiceDefinition>(json)
        );

    private static void AllNull<T>(string names)
        where T : class, IJsonRecord<T>, IContentRecord<T>
    {
        var nothing = GoJson.Decode<T>("{}"u8);
        Assert.All(
            names.Split(' '),
            name => Assert.True(GoJson.Decode<T>(Encoding.UTF8.GetBytes($"{{\"{name}\":null}}")).SameContent(nothing))
        );
    }

    private static string Rejection<T>(string json)
        where T : class, IJsonRecord<T> =>
        Assert.Throws<JsonFormatException>(() => GoJson.Decode<T>(Encoding.UTF8.GetBytes(json))).Message;
}
