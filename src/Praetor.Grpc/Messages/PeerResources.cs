using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation;
using Praetor.Foundation.Limits;
using Praetor.Model.Catalog;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;

namespace Praetor.Grpc.Messages;

/// <summary>
/// Encodes and decodes the resources of a peering's stream. All but the trust bundle are messages with one repeated
/// field, number 1. They are decoded an element at a time, with limits: two bytes of an empty element take hundreds in
/// memory.
/// </summary>
internal static class PeerResources
{
    private const uint ElementTag = (1 << 3) | (uint)WireFormat.WireType.LengthDelimited;

    // Each root may be an RSA certificate of 8,192 bits.
    private const int BundleBytesMax = SizeLimits.Peers.Roots * 4096;

    private static readonly MessageParser<Protos.CheckServiceNode> InstanceParser =
        Protos.CheckServiceNode.Parser.WithDiscardUnknownFields(true);

    private static readonly MessageParser<PeeringTrustBundle> BundleParser =
        PeeringTrustBundle.Parser.WithDiscardUnknownFields(true);

    public static ByteString Encode(PeerResource resource) =>
        resource switch
        {
            InstancesResource it => Join(it.Instances.Select(static instance => Exported(instance).ToByteString())),
            NamesResource it => Join(it.Names.Select(ByteString.CopyFromUtf8)),
            AddressesResource it => Join(it.Addresses.Select(ByteString.CopyFromUtf8)),
            RootsResource it => it.Bundle.ToByteString(),
            _ => throw new InvariantException($"{resource.GetType().Name} is never sent."),
        };

    /// <returns>Null for an unknown type.</returns>
    public static PeerResource? Decode(string url, Any resource)
    {
        try
        {
            return url switch
            {
                _ when !ResourceUrls.IsKnown(url) => null,
                _ when resource.TypeUrl != url => new MalformedResource("the resource has an unexpected type"),
                ResourceUrls.Instances => new InstancesResource(
                    Split(resource.Value, SizeLimits.Peers.InstancesOfService, DecodeInstance)
                ),
                ResourceUrls.Names => new NamesResource(Split(resource.Value, SizeLimits.Peers.Names, DecodeText)),
                ResourceUrls.Addresses => new AddressesResource(
                    Split(resource.Value, SizeLimits.Peers.Addresses, DecodeText)
                ),
                _ => new RootsResource(BundleParser.ParseFrom(AtMost(resource.Value, BundleBytesMax, "it"))),
            };
        }
        catch (Exception malformed) when (malformed is InvalidProtocolBufferException or InvalidDataException)
        {
            return new MalformedResource(malformed.Message);
        }
    }

    /// <summary>Converts an instance, and removes the fields that Consul does not export.</summary>
    private static Protos.CheckServiceNode Exported(CheckServiceNode instance)
    {
        var message = instance.ToMessage();
        message.Node?.RaftIndex = null;
        if (message.Service is { } service)
        {
            service.RaftIndex = null;
            service.Proxy = service.Kind == ServiceKinds.Typical ? null : KeepOnlyDestination(service.Proxy);
            service.Connect = service.Connect.PeerMeta is null ? null : service.Connect;
        }

        foreach (var check in message.Checks)
        {
            (check.RaftIndex, check.Definition) = (null, null);
        }

        return message;
    }

    /// <summary>
    /// The configuration of a proxy and the definition of a check mean nothing in another cluster, and are not decoded
    /// further.
    /// </summary>
    private static CheckServiceNode DecodeInstance(ByteString bytes)
    {
        var message = InstanceParser.ParseFrom(AtMost(bytes, SizeLimits.Peers.InstanceBytes, "an instance"));
        if (message.Checks.Count > SizeLimits.Peers.ChecksOfInstance)
        {
            throw new InvalidDataException(
                SizeLimits.Reject($"an instance has more than {SizeLimits.Peers.ChecksOfInstance} checks")
            );
        }

        message.Service?.Proxy = KeepOnlyDestination(message.Service.Proxy);
        foreach (var check in message.Checks)
        {
            check.Definition = null;
        }

        return message.ToRecord();
    }

    private static Protos.ConnectProxyConfig KeepOnlyDestination(Protos.ConnectProxyConfig? proxy) =>
        new()
        {
            DestinationServiceName = proxy?.DestinationServiceName ?? "",
            DestinationServiceId = proxy?.DestinationServiceId ?? "",
        };

    private static string DecodeText(ByteString bytes) => bytes.ToStringUtf8();

    private static ByteString AtMost(ByteString bytes, int lengthMax, string what) =>
        bytes.Length <= lengthMax
            ? bytes
            : throw new InvalidDataException(SizeLimits.Reject($"{what} is longer than {lengthMax} bytes"));

    private static ByteString Join(IEnumerable<ByteString> elements)
    {
        using var bytes = new MemoryStream();
        using (var output = new CodedOutputStream(bytes, leaveOpen: true))
        {
            // Stop at the size limit, because a longer message is not sent. The rest could take gigabytes, since each
            // instance repeats its node.
            foreach (var element in elements.TakeWhile(_ => bytes.Length <= SizeLimits.Peers.MessageBytes))
            {
                output.WriteTag(ElementTag);
                output.WriteBytes(element);
            }
        }

        return UnsafeByteOperations.UnsafeWrap(bytes.GetBuffer().AsMemory(0, (int)bytes.Length));
    }

    private static List<T> Split<T>(ByteString bytes, int countMax, Func<ByteString, T> decode)
    {
        var elements = new List<T>();
        using var input = bytes.CreateCodedInput();
        while (input.ReadTag() is not 0 and var tag)
        {
            if (tag != ElementTag)
            {
                input.SkipLastField();
            }
            else if (elements.Count < countMax)
            {
                elements.Add(decode(input.ReadBytes()));
            }
            else
            {
                throw new InvalidDataException(SizeLimits.Reject($"it has more than {countMax} elements"));
            }
        }

        return elements;
    }
}
