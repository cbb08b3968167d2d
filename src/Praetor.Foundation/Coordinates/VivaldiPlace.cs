namespace Praetor.Foundation.Coordinates;

/// <summary>
/// A node's network coordinate, in which distances are round-trip times in seconds. The vector models the core of the
/// network, the height models the node's access link, and the adjustment corrects the remaining error. Gossip, the
/// servers and the command line all compute distances with this type.
/// </summary>
/// <remarks>Vivaldi with heights: https://pdos.csail.mit.edu/papers/vivaldi:sigcomm/paper.pdf, section 5.4.</remarks>
public readonly record struct VivaldiPlace
{
    /// <summary>How many dimensions Serf's space has; a coordinate with another count is not comparable.</summary>
    public const int Dimensions = 8;

    /// <summary>The minimum and initial height, in seconds.</summary>
    public const double HeightMin = 10e-6;

    /// <summary>The maximum error, which a node has before its first measurement.</summary>
    public const double ErrorMax = 1.5;

    /// <summary>The Euclidean part of the coordinate, in seconds.</summary>
    public required IReadOnlyList<double> Vector { get; init; }

    /// <summary>The estimated relative error, from 0.</summary>
    public required double Error { get; init; }

    /// <summary>In seconds; may be negative.</summary>
    public required double Adjustment { get; init; }

    /// <summary>The latency of the node's access link, in seconds; positive.</summary>
    public required double Height { get; init; }

    /// <summary>Whether no component is infinite or NaN.</summary>
    public bool IsFinite =>
        Vector.All(double.IsFinite) && double.IsFinite(Error) && double.IsFinite(Adjustment) && double.IsFinite(Height);

    /// <summary>Estimates the round-trip time in seconds. Returns infinity if the dimensions differ.</summary>
    public double SecondsTo(VivaldiPlace other)
    {
        var raw = RawSecondsTo(other);
        var adjusted = raw + Adjustment + other.Adjustment;
        return adjusted > 0 ? adjusted : raw;
    }

    /// <summary>Like <c>SecondsTo</c>, but without the adjustments.</summary>
    public double RawSecondsTo(VivaldiPlace other)
    {
        if (Vector.Count != other.Vector.Count)
        {
            return double.PositiveInfinity;
        }

        double sum = 0;
        for (var i = 0; i < Vector.Count; i++)
        {
            var difference = Vector[i] - other.Vector[i];
            sum += difference * difference;
        }

        return Math.Sqrt(sum) + Height + other.Height;
    }
}
