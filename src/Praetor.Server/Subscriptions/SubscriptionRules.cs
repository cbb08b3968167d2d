using Praetor.Model.ConfigEntries;
using Praetor.Model.Subscriptions;

namespace Praetor.Server.Subscriptions;

/// <summary>Validates subscription requests; the error texts are Consul's.</summary>
internal static class SubscriptionRules
{
    /// <summary>Returns the validation error, or null.</summary>
    public static CallStatus? Validate(SubscribeRequest request)
    {
        var topic = request.Topic;
        if (request.IsWildcard)
        {
            if (topic is SubscriptionTopic.ServiceHealth or SubscriptionTopic.ServiceHealthConnect)
            {
                return new CallStatus(CallCode.Unknown, $"topic {topic} does not support wildcard subscriptions");
            }

            if (topic is SubscriptionTopic.ServiceList or SubscriptionTopic.IPRateLimit || ToKind(topic) is not null)
            {
                return null;
            }

            return new CallStatus(CallCode.Unknown, $"unknown topic {topic}");
        }

        if (request.Key.Length == 0)
        {
            return Invalid("either WildcardSubject or NamedSubject.Key is required");
        }

        return topic switch
        {
            SubscriptionTopic.ServiceHealth or SubscriptionTopic.ServiceHealthConnect => null,
            SubscriptionTopic.ServiceList => Invalid($"topic {topic} can only be consumed using WildcardSubject"),
            _ => ToKind(topic) is null ? Invalid($"cannot construct subject for topic {topic}") : null,
        };
    }

    /// <summary>Returns a topic's config entry kind, or null if the topic is not about config entries.</summary>
    public static string? ToKind(SubscriptionTopic topic) =>
        topic switch
        {
            SubscriptionTopic.MeshConfig => ConfigEntryKinds.Mesh,
            SubscriptionTopic.ServiceResolver => ConfigEntryKinds.ServiceResolver,
            SubscriptionTopic.IngressGateway => ConfigEntryKinds.IngressGateway,
            SubscriptionTopic.ServiceIntentions => ConfigEntryKinds.ServiceIntentions,
            SubscriptionTopic.ServiceDefaults => ConfigEntryKinds.ServiceDefaults,
            SubscriptionTopic.APIGateway => ConfigEntryKinds.ApiGateway,
            SubscriptionTopic.TCPRoute => ConfigEntryKinds.TcpRoute,
            SubscriptionTopic.HTTPRoute => ConfigEntryKinds.HttpRoute,
            SubscriptionTopic.InlineCertificate => ConfigEntryKinds.InlineCertificate,
            SubscriptionTopic.BoundAPIGateway => ConfigEntryKinds.BoundApiGateway,
            SubscriptionTopic.SamenessGroup => ConfigEntryKinds.SamenessGroup,
            SubscriptionTopic.JWTProvider => ConfigEntryKinds.JwtProvider,
            _ => null,
        };

    private static CallStatus Invalid(string text) => new(CallCode.InvalidArgument, text);
}
