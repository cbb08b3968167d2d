using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

public sealed class ProxyModeTests
{
    /// <summary>Bug: the mode "Transparent" counted as direct, and "locl" sent traffic around the mesh gateway.</summary>
    [Theory]
    [InlineData("'Mode':'Transparent'")]
    [InlineData("'MeshGateway':{'Mode':'locl'}")]
    [InlineData("'Upstreams':[{'DestinationName':'db','LocalBindPort':1,'MeshGateway':{'Mode':'locl'}}]")]
    public void Unknown_mode_is_rejected_in_a_request_and_accepted_in_a_saved_service(string proxy)
    {
        var json = "{'Name':'web','Port':1,'Connect':{'SidecarService':{'Proxy':{" + proxy + "}}}}";
        var definition = GoJson.Decode<ServiceDefinition>(Encoding.UTF8.GetBytes(json.Replace('\'', '"')));

        var fault = new RegistrationPermissions(Authorizer.ManageAll, LocalView.Empty, "n").Register(definition);

        Assert.Contains("is unknown", fault?.Text, StringComparison.Ordinal);
        Assert.Null(ServiceRules.Validate(definition));
    }
}
