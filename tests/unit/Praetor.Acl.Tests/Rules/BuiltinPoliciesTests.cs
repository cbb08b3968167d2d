using Praetor.Acl.Rules;
using Xunit;

namespace Praetor.Acl.Tests.Rules;

public sealed class BuiltinPoliciesTests
{
    [Theory]
    [InlineData("", "", true)]
    [InlineData("\nkeyring", "\nidentity_prefix \"\" {\n\tpolicy = \"write\"\n}\nkeyring", true)]
    [InlineData("\npeering = \"write\"", "", true)]
    [InlineData("\npeering = \"write\"", "\npeering = \"read\"", false)]
    [InlineData("\nkeyring = \"write\"", "", false)]
    [InlineData("\tintentions = \"write\"\n", "", false)]
    [InlineData("\nkeyring", "\nkey \"secret\" {\n\tpolicy = \"read\"\n}\nkeyring", false)]
    [InlineData("\nkeyring", "\n{ keyring", false)]
    public void Other_rules_suffice_only_if_they_grant_every_permission(string part, string replacement, bool suffices)
    {
        var builtin = BuiltinPolicies.ManagementRules;
        var stored = part.Length == 0 ? builtin : builtin.Replace(part, replacement, StringComparison.Ordinal);

        Assert.Equal(suffices, BuiltinPolicies.GrantsAll(stored, builtin));
    }

    [Fact]
    public void Read_only_rules_suffice_only_for_the_read_only_policy()
    {
        Assert.True(BuiltinPolicies.GrantsAll(BuiltinPolicies.ReadOnlyRules, BuiltinPolicies.ReadOnlyRules));
        Assert.False(BuiltinPolicies.GrantsAll(BuiltinPolicies.ReadOnlyRules, BuiltinPolicies.ManagementRules));
        Assert.False(BuiltinPolicies.GrantsAll("", BuiltinPolicies.ReadOnlyRules));
    }
}
