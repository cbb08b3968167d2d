namespace Praetor.Packages.Tests;

/// <summary>An ACL policy with a token, which a test can change.</summary>
internal sealed class Permissions(PraetorClient root, AclPolicy policy)
{
    public const string Discovery = """
        service_prefix "" { policy = "read" }
        node_prefix "" { policy = "read" }
        """;

    public string Token { get; private set; } = "";

    public static async Task<Permissions> CreateAsync(AgentProcess agent, string rules)
    {
        var policy = await agent.Client.Acl.CreatePolicyAsync(new() { Name = $"{Guid.NewGuid()}", Rules = rules });
        var permissions = new Permissions(agent.Client, policy);
        permissions.Token = (await permissions.CreateTokenAsync()).SecretId;
        return permissions;
    }

    public Task<AclToken> CreateTokenAsync() =>
        root.Acl.CreateTokenAsync(new() { Policies = [new() { Id = policy.Id }] });

    public Task ChangeAsync(string rules)
    {
        policy.Rules = rules;
        return root.Acl.UpdatePolicyAsync(policy.Id, policy);
    }
}
