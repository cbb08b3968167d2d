using System.Collections;
using System.Globalization;
using System.Reflection;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.Model.Tests.Versions;

/// <summary>
/// Compares the replicated records with consul-1.16.txt. For each field that the file lacks, the test builds a command
/// that sets only that field, and <see cref="FeatureSearch"/> must find a feature in the command.
/// </summary>
public sealed class ClusterFeaturesTests
{
    private static readonly HashSet<string> KnownToConsul =
    [
        .. from line in File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Versions", "consul-1.16.txt"))
        where !line.StartsWith('#')
        let words = line.Split(' ')
        from member in words.Skip(1)
        select $"{words[0]}.{member}",
    ];

    // The Raft commands in msgpack that store a record, and the requests that have another type than their command.
    private static readonly Type[] Commands =
    [
        typeof(RegisterRequest),
        typeof(DeregisterRequest),
        typeof(KvsRequest),
        typeof(SessionRequest),
        typeof(TombstoneRequest),
        typeof(Coordinate),
        typeof(TxnRequest),
        typeof(AutopilotSetConfigRequest),
        typeof(SystemMetadataRequest),
        typeof(PreparedQueryRequest),
        typeof(IntentionRequest),
        typeof(CARequest),
        typeof(FederationStateRequest),
        typeof(ServiceVirtualIP),
        typeof(AclBootstrapEntry),
        typeof(AclTokenSetEntry),
        typeof(AclTokenSetRequest),
        typeof(AclPolicySetEntry),
        typeof(AclPolicySetRequest),
        typeof(AclRoleSetEntry),
        typeof(AclRoleSetRequest),
        typeof(AclBindingRuleSetEntry),
        typeof(AclBindingRuleSetRequest),
        typeof(AclAuthMethodSetEntry),
        typeof(AclAuthMethodSetRequest),
    ];

    [Fact]
    public void Every_field_of_a_command_is_known_to_Consul_or_declared() =>
        Assert.Empty(Commands.SelectMany(static type => UndeclaredIn(type, type.Name, static it => it)));

    [Fact]
    public void Every_kind_and_field_of_a_config_entry_is_known_to_Consul_or_declared() =>
        Assert.All(
            ConfigEntryKinds.All,
            static kind =>
            {
                var type = GetRecordType(kind);
                var isKnown = KnownToConsul.Contains($"kind.{kind}");
                Assert.Equal(isKnown, FeatureSearch.In(RequestFor(kind, New(type))) is null);
                Assert.Empty(isKnown ? UndeclaredIn(type, kind, record => RequestFor(kind, record)) : []);
            }
        );

    [Fact]
    public void Only_the_journal_has_a_log_entry_type_that_Consul_lacks() =>
        Assert.Equal(
            [MessageType.Journal],
            Enum.GetValues<MessageType>().Where(static it => !KnownToConsul.Contains($"MessageType.{it}"))
        );

    [Fact]
    public void Every_feature_has_a_version_that_this_executable_supports() =>
        Assert.All(
            ClusterFeatures.All,
            static it =>
                Assert.True(
                    it.Level > FeatureLevel.Consul116
                        && it.Level
                            <= (
                                it.Owner == typeof(Session) || it.Name == "backup encryption"
                                    ? FeatureLevel.Latest
                                    : FeatureLevel.AllFeatures
                            )
                )
        );

    [Fact]
    public void Search_is_generated_for_the_owner_of_every_feature() =>
        Assert.All(
            ClusterFeatures.All.Where(static it => it.Owner != typeof(ConfigEntry)),
            static it => Assert.True(it.Owner.IsAssignableTo(typeof(ISearchedRecord)), it.Owner.Name)
        );

    [Fact]
    public void Operation_that_stores_nothing_uses_no_feature()
    {
        var service = new NodeService { Ports = [new() { Name = "http", Port = 80 }] };
        var check = new HealthCheck { Definition = new() { SessionName = "esm" } };
        object[] records =
        [
            new TxnServiceOp { Verb = TxnVerb.Delete, Service = service },
            new TxnCheckOp { Verb = TxnVerb.Delete, Check = check },
            new PreparedQueryRequest
            {
                Op = PreparedQueryOp.Delete,
                Query = new() { Service = new() { SamenessGroup = "shop" } },
            },
            new IntentionRequest
            {
                Op = IntentionRequest.Delete,
                Intention = new(new Intention { SourceSamenessGroup = "shop" }),
            },
        ];

        Assert.All(records, static it => Assert.Null(FeatureSearch.In(it)));
    }

    /// <summary>The lists come from the writes that Consul 1.19.2 and 1.22 have accepted and stored.</summary>
    [Theory]
    [InlineData(
        "1.19.2",
        "TemplatedPolicies, the bind type policy, the bind type templated-policy, BindVars, the kind file-system-certificate, "
            + "CaseInsensitive, DisableAutoHostRewrite, builtin/otel-access-logging, file-system-certificate, RetryFilter, "
            + "TimeoutFilter, ResponseFilters"
    )]
    [InlineData(
        "1.22",
        "Ports, SessionName, a session check without SessionName, Contains, IgnoreCase, HTTP.Incoming, ValidateClusters, "
            + "UseSNI, MaxRequestHeadersKB"
    )]
    public void Consul_release_adds_only_the_recorded_features(string release, string names) =>
        Assert.Equal(
            names.Split(", "),
            ClusterFeatures.All.Where(it => it.Level.ConsulRelease == release).Select(static it => it.Name).Distinct()
        );

    [Fact]
    public void Use_of_a_field_that_Consul_rejects_or_drops_needs_version_1()
    {
        var service = new NodeService { Ports = [new() { Name = "http", Port = 80 }] };
        var check = new HealthCheck { Definition = new() { SessionName = "esm" } };
        object[] records =
        [
            service with
            {
                Connect = new() { Native = true },
            },
            service with
            {
                Kind = ServiceKinds.ConnectProxy,
            },
            new TxnServiceOp { Verb = TxnVerb.Set, Service = service },
            new TxnCheckOp { Verb = TxnVerb.Cas, Check = check },
        ];

        Assert.All(records, static it => Assert.Equal(FeatureLevel.V1, FeatureSearch.In(it)?.Level));
        Assert.Equal(
            FeatureLevel.Consul122,
            FeatureSearch.In(new RegisterRequest { Service = service, Check = check })?.Level
        );
    }

    /// <param name="toCommand">Builds the command around a record of the type.</param>
    private static IEnumerable<string> UndeclaredIn(Type type, string path, Func<object, object> toCommand) =>
        ListFields(type)
            // A sidecar's definition can contain a sidecar again.
            .Where(field => path.Split('.').Count(it => it == field.Name) < 3)
            .SelectMany(field =>
            {
                var element = GetElementType(field.PropertyType);
                if (KnownToConsul.Contains($"{type.Name}.{field.Name}"))
                {
                    return UndeclaredIn(element, $"{path}.{field.Name}", With);
                }

                return FeatureSearch.In(With(Sample(element))) is null ? [$"{path}.{field.Name}"] : [];

                object With(object value) => toCommand(Set(New(type), field, value));
            });

    private static Type GetRecordType(string kind) => ConfigEntryKinds.Get(kind).GetType().GenericTypeArguments[0];

    private static ConfigEntryRequest RequestFor(string kind, object record) =>
        new((ConfigEntry)ConfigEntry.Create(kind, (dynamic)record));

    private static bool IsRecord(Type type) =>
        type.GetInterfaces()
            .Any(static it => it.IsGenericType && it.GetGenericTypeDefinition() == typeof(IWireRecord<>));

    private static IEnumerable<PropertyInfo> ListFields(Type type) =>
        IsRecord(type)
            ? type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(static it => it.CanWrite)
            : [];

    /// <summary>Unwraps lists, maps, nullable values and stored records.</summary>
    private static Type GetElementType(Type type) =>
        type.IsGenericType ? GetElementType(type.GenericTypeArguments[^1]) : type;

    private static object New(Type type, params object[] arguments)
    {
        var record = Activator.CreateInstance(type, arguments)!; // Only a nullable value type gives null.
        type.GetProperty("Verb")?.SetValue(record, TxnVerb.Set);
        return record;
    }

    private static object Set(object record, PropertyInfo field, object element)
    {
        field.SetValue(record, Wrap(field.PropertyType, element));
        return record;
    }

    /// <summary>Returns a value that is not empty, as far as the type allows that.</summary>
    private static object Sample(Type type)
    {
        if (type.IsPrimitive || type == typeof(string))
        {
            return Convert.ChangeType(1, type, CultureInfo.InvariantCulture);
        }

        var sample = type == typeof(GoDuration) ? GoDuration.FromSeconds(1) : New(type);
        foreach (var field in ListFields(type))
        {
            Set(sample, field, Sample(GetElementType(field.PropertyType)));
        }

        return sample;
    }

    /// <summary>The inverse of <see cref="GetElementType"/> for a value.</summary>
    private static object Wrap(Type type, object element)
    {
        if (!type.IsGenericType || type.IsValueType)
        {
            return element;
        }

        var arguments = type.GenericTypeArguments;
        var inner = Wrap(arguments[^1], element);
        if (type.GetGenericTypeDefinition() == typeof(StoredRecord<>))
        {
            return New(type, inner);
        }

        if (arguments.Length == 2)
        {
            var map = (IDictionary)New(typeof(SortedList<,>).MakeGenericType(arguments));
            map["key"] = inner;
            return map;
        }

        var list = Array.CreateInstance(arguments[0], 1);
        list.SetValue(inner, 0);
        return list;
    }
}
