using Praetor.Acl.Rules;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Acl.Tests.Rules;

public sealed class PolicyParserTests
{
    [Fact]
    public void Cost_of_parsing_a_policy_grows_linearly_with_its_length()
    {
        Assert.InRange(AllocatedFor(4000), 0, 6 * AllocatedFor(1000));

        static long AllocatedFor(int count)
        {
            var text = string.Concat(Enumerable.Repeat("key \"a\" { policy = \"read\" }\n", count));
            var before = GC.GetAllocatedBytesForCurrentThread();
            Assert.True(PolicyParser.TryParse(text, out var rules, out _));
            Assert.Equal(count, rules.Count);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    [Theory]
    [InlineData("key_prefix {", "Failed to parse ACL rules: At 1:14: object expected closing RBRACE got: EOF")]
    [InlineData(
        "key 'a' { }",
        "Invalid key policy: &acl.KeyRule{Prefix:'a', Policy:'', EnterpriseRule:acl.EnterpriseRule{}}"
    )]
    [InlineData("node_prefix 'a' { policy = 'list' }", "Invalid node_prefix policy: ")]
    [InlineData("service 'a' { policy = 'read' intentions = 'list' }", "Invalid service intentions policy: ")]
    [InlineData("operator = 'list'", "Invalid operator policy: 'list'")]
    [InlineData("operator { policy = 'deny' }", "Failed to parse ACL rules: ")]
    [InlineData("key { policy = 'deny' }", "Failed to parse ACL rules: ")]
    [InlineData("key = 'deny'", "Failed to parse ACL rules: ")]
    [InlineData("key 'a' { policy = ['deny'] }", "Failed to parse ACL rules: ")]
    public void Rule_that_cannot_apply_is_rejected(string text, string expected)
    {
        Assert.False(PolicyParser.TryParse(text.Replace('\'', '"'), out _, out var error));
        Assert.StartsWith(expected.Replace('\'', '"'), error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("acl = 'deny' acl = 'write'", "acl")]
    [InlineData("acl = 'deny' ACL = 'write'", "ACL")]
    [InlineData("acl = 'deny' acl = 'deny' acl = 'write' acl = 'write'", "acl")]
    [InlineData("key 'a' { policy = 'deny' policy = 'write' }", "policy")]
    [InlineData("{'service':{'a':{'policy':'read','intentions':'deny','intentions':null}}}", "intentions")]
    public void Repeated_key_is_rejected_in_a_new_policy_and_accepted_in_a_stored_one(string text, string key)
    {
        text = text.Replace('\'', '"');
        Assert.EndsWith(
            $": {key}: set more than once, with different values",
            PolicyParser.ValidateNew(text),
            StringComparison.Ordinal
        );
        Assert.True(PolicyParser.TryParse(text, out _, out _));
    }

    /// <summary>
    /// Bug: Consul's Helm chart could not be installed with ACLs, because it writes <c>acl = "write"</c> twice.
    /// </summary>
    [Theory]
    [InlineData("acl = 'write' node_prefix '' { policy = 'read' } acl = 'write'")]
    [InlineData("acl = 'write' ACL = 'write'")]
    [InlineData("key 'a' { policy = 'deny' policy = 'deny' }")]
    [InlineData("{'mesh':'read','mesh':'read'}")]
    public void Key_may_repeat_with_an_equal_value(string text) =>
        Assert.Null(PolicyParser.ValidateNew(text.Replace('\'', '"')));

    [Theory]
    [InlineData("key 'a' { policy = 'deny' } key 'a' { policy = 'write' }")]
    [InlineData("{'key':{'a':{'policy':'deny'},'a':{'policy':'read'}},'key':{}}")]
    public void Blocks_may_repeat(string text) => Assert.Null(PolicyParser.ValidateNew(text.Replace('\'', '"')));

    [Theory]
    [InlineData("# secrets\rkey 'a' { policy = 'deny' }", false)]
    [InlineData("// secrets\rkey 'a' { policy = 'deny' }\r", false)]
    [InlineData("# secrets\r\nkey 'a' { policy = 'deny' }\r\n", true)]
    [InlineData("acl = 'read'\rkey 'a' { policy = 'deny' } # last\r", true)]
    [InlineData("key 'http://a#b' { policy = 'deny' }\racl = 'read'\r", true)]
    [InlineData("{'key': {'a#b': {'policy': 'deny'}},\r'acl': 'read'}", true)]
    [InlineData("/* # */\racl = 'read'", true)]
    [InlineData("key 'a#b' { policy = 'read' } # c\racl = 'deny'", false)]
    public void Comment_may_not_hide_the_rules_after_a_carriage_return(string text, bool isValid) =>
        Assert.Equal(isValid, PolicyParser.ValidateNew(text.Replace('\'', '"')) is null);

    /// <summary>The expected results are those of Consul 1.7.3.</summary>
    [Theory]
    [InlineData("\ufeffacl = 'read'", false)]
    [InlineData("key = [{a = {policy = 'read'}}]", false)]
    [InlineData("key {a = [{policy = 'read'}]}", false)]
    [InlineData("{'key':{'a':{'policy':'deny'}},'key':null}", false)]
    [InlineData("{'key':{'a':null}}", false)]
    [InlineData("key = {a = {policy = 'read'}}", true)]
    [InlineData("key = []", true)]
    [InlineData("other = [{a = 1}]", true)]
    [InlineData("{'acl':null}", true)]
    [InlineData("{'key':[{'a':[{'policy':'read'}]}]}", true)]
    public void New_policy_needs_a_form_that_Consul_can_parse(string text, bool isValid)
    {
        text = text.Replace('\'', '"');

        Assert.Equal(isValid, PolicyParser.ValidateNew(text) is null);
        Assert.True(PolicyParser.TryParse(text, out _, out _));
    }

    /// <summary>Bug: the policy was stored, and its token read the secret.</summary>
    [Theory]
    [InlineData("keys_prefix 'a' { policy = 'deny' }", "keys_prefix")]
    [InlineData("key-prefix 'a' { Policy = 'DENY' }", "key-prefix")]
    [InlineData("namespace 'default' { key_prefix 'a' { policy = 'deny' } }", "namespace")]
    [InlineData("partition 'p' { namespace 'n' { mesh = 'deny' } }", "partition")]
    [InlineData("operater = 'deny'", "operater")]
    [InlineData("mesh_prefix '' { policy = 'deny' }", "mesh_prefix")]
    [InlineData("intention 'a' { policy = 'deny' }", "intention")]
    [InlineData("service 'a' { policy = 'write' intention = 'deny' }", "intention")]
    [InlineData("node 'a' { policy = 'write' intentions = 'deny' }", "intentions")]
    [InlineData("key_prefix 'a' { policy = 'read' key 'a/b' { policy = 'deny' } }", "key")]
    [InlineData("{'keys':[{'a':[{'policy':'deny'}]}]}", "keys")]
    public void Ignored_deny_is_rejected_in_a_new_policy_and_accepted_in_a_stored_one(string text, string key)
    {
        text = text.Replace('\'', '"');

        Assert.Contains($": {key}: this key is ignored here", PolicyParser.ValidateNew(text), StringComparison.Ordinal);
        Assert.True(PolicyParser.TryParse(text, out _, out _));
    }

    /// <summary>The README of consul-esm recommends the first two rules, and py-consul sends JSON.</summary>
    [Theory]
    [InlineData("namespace_prefix '' { acl = 'read' }")]
    [InlineData("namespace 'foo' { acl = 'read' }")]
    [InlineData("namespace 'deny' { key 'deny' { policy = 'read' } }")]
    [InlineData("{'key':{'a':{'policy':'deny'}},'operator':'deny'}")]
    [InlineData("SERVICE_Prefix 'a' { POLICY = 'Deny' Intentions = 'DENY' } Mesh = 'deny'")]
    public void Effective_deny_and_ignored_grant_are_accepted(string text) =>
        Assert.Null(PolicyParser.ValidateNew(text.Replace('\'', '"')));

    [Fact]
    public void Every_template_has_valid_rules() =>
        Assert.All(
            PolicyTemplate.All,
            template =>
                Assert.True(PolicyParser.TryParse(template.Render("web"), out var rules, out _) && rules.Count > 1)
        );

    [Fact]
    [FuzzTarget(typeof(PolicyParser))]
    public void Decoder_survives_broken_rules() =>
        DecoderFuzz.RunTexts(
            [
                """acl = "read" service_prefix "a" { policy = "write" intentions = "deny" }""",
                """{"key": [{"a": {"policy": "list"}}], "mesh": null}""",
            ],
            static text => PolicyParser.ValidateNew(text) is null
        );
}
